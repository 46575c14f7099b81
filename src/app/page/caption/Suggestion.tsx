import { useEffect, useState } from 'react'
import type { ButtonControl, Control } from '../../../features/controls/control.ts'
import { asksStopped } from '../../../features/situation/suggested-buttons.ts'
import { useClaimed, useLabControls } from '../../../ui/controls/row/lab-controls.ts'
import { whyDisabled } from '../../../ui/controls/row/row-context.ts'
import { MenuItem } from '../../../ui/controls/Menu.tsx'
import { MenuButton } from '../../../ui/controls/MenuButton.tsx'
import { actions } from '../../core/actions.ts'
import { spelled } from '../../core/names.ts'
import { useStore } from '../../core/store.ts'
import { MAIN_LABS, startAgain } from '../../frame/catalogue/topics.ts'
import { perform } from '../../frame/dock/press.ts'
import { useSuggestion } from '../../frame/dock/suggestion.ts'
import { openSearch, useCanSearch } from '../../inspect/search/open-search.ts'
import { useOnward } from '../../learn/story/use-onward.ts'
import { useKeptNotice } from '../../play/branches/use-kept-notice.ts'
import { hasOwnCuts, toggleCut } from '../../play/time/cut/toggle-cut.ts'
import { Button } from '../../../ui/controls/buttons.tsx'

interface SuggestionProps {
  offers: readonly ButtonControl[]
  /** Nothing can help, so it suggests starting again. */
  isHopeless: boolean
  /** It is the way out of a stuck system. */
  isUrgent: boolean
}

/** One thing to try, and the other experiments in a menu behind it. */
export function Suggestion({ offers, isHopeless, isUrgent }: SuggestionProps) {
  useKeptNotice()
  // While the pointer is on it, the suggestion stays for as long as it can be done.
  const [held, setHeld] = useState<string | undefined>()
  const offer = isHopeless ? undefined : (offers.find(({ label }) => label === held) ?? offers[0])
  const label = offer === undefined ? 'Start again' : spelled(offer.label)
  // The speaker's notes are in another window.
  const toTry = offers.map((one) => spelled(one.label)).join('\n')
  useEffect(() => {
    useSuggestion.setState({ toTry })
    return () => useSuggestion.setState({ toTry: undefined })
  }, [toTry])
  const take = () => {
    setHeld(undefined)
    if (offer === undefined) startAgain()
    else press(offer)
  }
  return (
    <div className="suggestion" role="group" aria-label="Things to try" data-urgent={isUrgent || undefined}>
      <Button
        title={offer?.title}
        data-long={label.length > LONG || undefined}
        onPointerEnter={({ pointerType }) => setHeld(pointerType === 'mouse' ? offer?.label : undefined)}
        onPointerLeave={() => setHeld(undefined)}
        onClick={take}
      >
        {label}
      </Button>
      <MenuButton label="More to try" icon="chevronDown">
        <Others offers={offers.filter((other) => other !== offer)} />
      </MenuButton>
    </div>
  )
}

/** A label with more characters is set smaller, on two lines. */
const LONG = 22

function Others({ offers }: Pick<SuggestionProps, 'offers'>) {
  // The rows keep their places while the menu is open.
  const [labels] = useState(offers.map(({ label }) => label))
  const [usable, unusable] = useMoreControls(offers)
  // In the main labs, the menu has only actions in this run, and only those that can work.
  const hasTools = useStore(({ run }) => run !== null && !(run.lab in MAIN_LABS))
  const maySearch = useCanSearch()
  const mayCut = useStore(hasOwnCuts)
  const onward = useOnward()
  const hasLeftStory = useStore((s) => s.detour !== null || s.question !== undefined)
  return (
    <div role="presentation">
      {labels.map((label) => {
        const offer = offers.find((one) => one.label === label)
        const disabled = offer === undefined ? 'The run has moved on.' : null
        return (
          <MenuItem key={label} detail={offer?.title} disabled={disabled} onChoose={() => offer && press(offer)}>
            {spelled(label)}
          </MenuItem>
        )
      })}
      {hasTools && labels.length > 0 && <hr className="menu-line" />}
      {usable}
      {hasTools && maySearch && <MenuItem onChoose={openSearch}>Try every order</MenuItem>}
      {mayCut && <MenuItem onChoose={toggleCut}>Consistent cut</MenuItem>}
      {hasTools && hasLeftStory && onward && <MenuItem onChoose={onward.open}>{onward.label}</MenuItem>}
      {hasTools && <MenuItem onChoose={startAgain}>Start again</MenuItem>}
      {hasTools && unusable}
      {!hasTools && labels.length + usable.length === 0 && (
        <MenuItem disabled="Nothing else can work in this state." onChoose={() => undefined}>
          Nothing more to try
        </MenuItem>
      )}
    </div>
  )
}

/** The lab's buttons whose place is this menu, unless the stage or a suggestion has them: those that were usable when it opened, and the others. */
function useMoreControls(without: readonly ButtonControl[]) {
  const { all, row } = useLabControls()
  const claimed = useClaimed()
  const [offered] = useState(without)
  const own = all
    .filter(isButton)
    .filter(({ id, place }) => place === 'more' && !claimed.includes(id))
    .filter((one) => !offered.some(({ id, label }) => id === one.id || label === one.label))
  const world = useStore((s) => s.frame?.world)
  const canWork = (one: ButtonControl) => !whyDisabled(one, row.mayBegin) && !(world && asksStopped(one, world))
  const [usable] = useState(own.filter(canWork).map(({ id }) => id))
  const items = (wereUsable: boolean) =>
    own
      .filter(({ id }) => usable.includes(id) === wereUsable)
      .map((one) => (
        <MenuItem
          key={one.id}
          detail={detailOf(one)}
          disabled={whyDisabled(one, row.mayBegin)}
          onChoose={() => press(one)}
        >
          {spelled(one.label)}
        </MenuItem>
      ))
  return [items(true), items(false)] as const
}

/** A tooltip that only repeats the label is left out. */
const detailOf = ({ label, title }: ButtonControl) => (title && label.startsWith(title) ? undefined : title)

/** Switches and choices are settings, which *Settings* has. */
const isButton = (control: Control): control is ButtonControl => (control.type ?? 'button') === 'button'

/** The result of a command shows only while time passes. */
function press(button: ButtonControl): void {
  perform(button)
  if (button.commands !== undefined) actions.play()
}
