# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prints the commands in the code blocks of a Markdown page as PLACE, a tab and COMMAND. PLACE is where the paragraph before
# the block says to run them: the name of a node, "every node", "the node that owns GROUP", "another machine" or "any node".

function place_in(text)
{
  if (!match(text, /[Oo]n (`n[0-9]+`|every node|the node that owns `[a-z]+`)|from another machine/))
    return "any node"
  text = substr(text, RSTART, RLENGTH)
  gsub(/^[A-Za-z]+ |`/, "", text)
  return text
}

/^ *(```|~~~)/ { is_fenced = !is_fenced; next }
/^[ \t]*$/ { has_ended = 1; next }
is_fenced || /^(    |\t)/ { sub(/^[ \t]+/, ""); print place_in(paragraph) "\t" $0; next }
{ paragraph = (has_ended ? "" : paragraph " ") $0; has_ended = 0 }
