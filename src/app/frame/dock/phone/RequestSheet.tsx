import type { Control } from '../../../../features/controls/control.ts'
import { PopoverDialog } from '../../../../ui/controls/Popover.tsx'
import { ControlRow } from '../../../../ui/controls/row/ControlRow.tsx'
import { type Row, RowContext } from '../../../../ui/controls/row/row-context.ts'
import { QuietButton } from '../../../../ui/controls/buttons.tsx'
import { usePopoverButton } from '../../controls/closing.tsx'
import './request-sheet.css'

/** A button that shows what *Write* will send. It opens the whole request slot, until a request is sent. */
export function RequestSheet({ controls, row }: { controls: readonly Control[]; row: Row }) {
  const { isOpen, close, button } = usePopoverButton()
  const press = (id: string) => {
    row.press(id)
    if (controls.some((one) => one.id === id)) close(true)
  }
  const [asker, first, second] = controls.flatMap(valueOf)
  const isPair = ['key', 'value'].every((id) => controls.some((one) => one.id === id))
  const subject = isPair ? `${first} = ${second}` : first
  const isWrong = controls.some((one) => one.type === 'field' && one.problem)
  return (
    <div className="request-opener">
      <QuietButton
        aria-label={`${asker} ${subject}: ${isWrong ? 'correct' : 'change'} the request`}
        data-wrong={isWrong || undefined}
        {...button}
      >
        <span>{first}</span> <small>{isWrong ? 'Fix it' : isPair ? `= ${second}` : asker}</small>
      </QuietButton>
      {isOpen && (
        <PopoverDialog label="The request" className="request-sheet" takesKeys onClose={close}>
          <div className="dock-bar">
            <RowContext value={{ ...row, press }}>
              <ControlRow controls={controls} />
            </RowContext>
          </div>
        </PopoverDialog>
      )}
    </div>
  )
}

/** A client goes by its name, and a server by its id. */
function valueOf(control: Control): string | [] {
  if (control.type === 'field') return control.value
  if (!('options' in control)) return []
  const chosen = control.options.find(({ value }) => value === control.value)
  return control.id === 'client' ? (chosen?.label ?? '') : control.value
}
