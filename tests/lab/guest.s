# SPDX-License-Identifier: GPL-2.0-or-later
# The disk of a lab guest: a boot sector, and counters that the host reads. make-guest.sh defines HERTZ, BALLAST_MIB and BUSY.
#
#   byte 512   boots
#   byte 516   timer ticks, over all boots
#   byte 520   clean shutdowns
#   byte 1024  not zero once the guest has found that another copy wrote to its disk

        .code16
        .set BOOTS, 0x7e00; .set TICKS, BOOTS + 4; .set SHUTDOWNS, BOOTS + 8; .set READ_BACK, 0x8000
        .set READ, 2; .set WRITE, 3
        .set WAITS, 19 / HERTZ + 1                              # the timer cannot run slower than 19 Hz

        xor %ax, %ax; mov %ax, %ds; mov %ax, %es; mov %ax, %ss; mov $0x7c00, %sp

        # A migration skips pages of zeros. QEMU's emulator does not enforce real mode's segment limit.
        mov $0x200000, %edi; mov $BALLAST_MIB << 18, %ecx; mov $0x55555555, %eax
        cld; addr32 rep stosl

        mov $0x34, %al; out %al, $0x43                          # set the timer's rate
        mov $1193182 / HERTZ / WAITS, %ax; out %al, $0x40; mov %ah, %al; out %al, $0x40
        mov $0x602, %dx; mov $0x100, %ax; out %ax, %dx          # enable the ACPI power button

        mov $READ, %ah; call counters
        incl BOOTS
tick:   incl TICKS
        .if BUSY                                                # change every page of the ballast
        mov $0x200000, %edi; mov $BALLAST_MIB << 8, %cx
dirty:  incl (%edi); add $4096, %edi; loop dirty
        .endif
        mov $WRITE, %ah; call counters
        mov $WAITS, %cx
idle:   sti; hlt; loop idle
        jc button                                               # a disk error proves nothing
        mov $READ, %ah; mov $2, %cx; mov $READ_BACK, %bx; call sector
        jc button
        mov READ_BACK + 4, %ecx; jecxz button                   # nor do the zeros behind the end of a shrunken disk
        cmp TICKS, %ecx; je button
        mov $WRITE, %ah; mov $3, %cx; call sector
button: mov $0x600, %dx; in %dx, %ax; test $0x100, %ax; jz tick

        incl SHUTDOWNS
        mov $WRITE, %ah; call counters
        mov $0x604, %dx; mov $0x2000, %ax; out %ax, %dx         # power off
        cli; hlt

counters:
        mov $2, %cx; mov $BOOTS, %bx
sector: mov $1, %al; mov $0x80, %dx; int $0x13
        ret

        .org 510; .word 0xaa55
        .org 1048576
