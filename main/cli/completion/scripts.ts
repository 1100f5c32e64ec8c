/** Generates the completion scripts. They never run `ringleaf`, so completing is instant and needs no member. */
import { completionRules, VALUE_OPTIONS, type Offer } from './rules.ts';

/** Returns `undefined` for an unknown shell. */
export function completionScript(shell: string): string | undefined {
  return new Map(Object.entries({ bash, zsh, fish })).get(shell)?.();
}

/** Runs in bash 3.2, which macOS ships and which lacks `compopt`. */
function bash(): string {
  const action = (offer: Offer): string =>
    typeof offer === 'string'
      ? `_ringleaf_paths ${offer === 'files' ? '-f' : '-d'}`
      : `COMPREPLY=($(compgen -W ${quote(offer.map(([word]) => word).join(' '))} -- "$current"))`;
  return `# Completion of ringleaf for bash
_ringleaf_paths() {
  local found
  compopt -o filenames 2>/dev/null
  while IFS= read -r found; do COMPREPLY+=("$found"); done < <(compgen "$1" -- "$current")
}

_ringleaf() {
  local current=$2 word name= slot= action= count=0 ended=
  COMPREPLY=()
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    # bash splits words at these characters.
    if [[ $word == [=:] ]]; then slot=\${slot:-value}; continue; fi
${posixWordScan()}
  done
${posixDispatch(action)}
}

complete -F _ringleaf ringleaf
`;
}

function zsh(): string {
  const action = (offer: Offer): string => {
    if (typeof offer === 'string') return offer === 'files' ? '_files' : '_files -/';
    const candidates = offer.map(([word, description]) => quote(description === '' ? word : `${word}:${description}`));
    return `candidates=(${candidates.join(' ')}); _describe ringleaf candidates`;
  };
  return `#compdef ringleaf
_ringleaf() {
  local current=$PREFIX word name= slot= action= count=0 ended=
  local -a candidates
  for word in "\${(@)words[2,CURRENT-1]}"; do
${posixWordScan()}
  done
  if [[ -z $slot$ended ]] && compset -P 1 '--*='; then slot=\${current%%=*}; fi
${posixDispatch(action)}
}

# The script is either autoloaded from $fpath or evaluated.
if [[ $funcstack[1] == _ringleaf ]]; then _ringleaf "$@"; else compdef _ringleaf ringleaf; fi
`;
}

/** Classifies one word before the cursor. */
function posixWordScan(): string {
  return `    if [[ -n $slot ]]; then slot=; continue; fi
    case $ended$word in
      --) ended=yes ;;
      ${VALUE_OPTIONS.join('|')}) slot=$word ;;
      --*) ;;
      *)
        if [[ -z $name ]]; then name=$word; continue; fi
        if [[ $count == 0 ]]; then action=$word; fi
        count=$((count + 1)) ;;
    esac`;
}

function posixDispatch(action: (offer: Offer) => string): string {
  const cases = completionRules().map(({ pattern, offer }) => `    ${pattern}) ${action(offer)} ;;`);
  return `  if [[ -z $slot$ended && $current == -* ]]; then slot=-; fi
  case "$name:\${slot:-$count}:$action" in
${cases.join('\n')}
  esac`;
}

function fish(): string {
  const action = (offer: Offer): string =>
    typeof offer === 'string'
      ? `__fish_complete_${offer === 'files' ? 'path' : 'directories'} "$current"`
      : `printf '%s\\t%s\\n' ${offer.flat().map(quote).join(' ')}`;
  const cases = completionRules().map(
    ({ pattern, offer }) => `        case '${pattern}'\n            ${action(offer)}`,
  );
  return `# Completion of ringleaf for fish
function __ringleaf_offer -a place current
    switch $place
${cases.join('\n')}
    end
end

function __ringleaf_complete
    set -l current (commandline -ct)
    set -l words (commandline -opc)
    set -e words[1]
    set -l arguments
    set -l slot
    set -l ended
    set -l prefix ''
    for word in $words
        if test -n "$slot"
            set slot
        else if test -n "$ended"; or not string match -q -- '--*' $word
            set -a arguments $word
        else if test $word = --
            set ended yes
        else if contains -- $word ${VALUE_OPTIONS.join(' ')}
            set slot $word
        end
    end
    if test -z "$slot$ended"; and string match -q -- '--*=*' "$current"
        set -l parts (string split -m 1 -- = $current)
        set slot $parts[1]
        set prefix $slot=
        set current $parts[2]
    else if test -z "$slot$ended"; and string match -q -- '-*' "$current"
        set slot -
    else if test -z "$slot"
        set slot (count $arguments[2..-1])
    end
    for candidate in (__ringleaf_offer "$arguments[1]:$slot:$arguments[2]" "$current")
        printf '%s\\n' $prefix$candidate
    end
end

complete -c ringleaf -f -a '(__ringleaf_complete)'
`;
}

/** All three shells read this form, as long as the text has no backslash. */
function quote(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
