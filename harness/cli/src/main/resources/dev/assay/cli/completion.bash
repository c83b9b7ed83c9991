
# Assay's addition for bash: also complete after "--option=" and after a comma in a list.
function _complete_assay_values() {
  local word=${COMP_WORDS[COMP_CWORD]} before=""
  if [ "$word" = "=" ]; then
    word=""
  elif [ "${COMP_WORDS[COMP_CWORD - 1]}" = "=" ]; then
    COMP_CWORD=$((COMP_CWORD - 1))
  fi
  if [[ $word == *,* ]]; then before=${word%,*},; fi
  COMP_WORDS[COMP_CWORD]=${word#"$before"}
  _complete_assay
  COMPREPLY=("${COMPREPLY[@]/#/$before}")
}
if [ -n "$BASH_VERSION" ]; then complete -F _complete_assay_values -o default assay; fi
