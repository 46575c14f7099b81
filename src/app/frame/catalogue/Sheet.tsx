import { type ComponentProps, type ReactNode, useEffect } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { actions } from '../../core/actions.ts'
import { useModal } from '../controls/use-modal.ts'
import { PageTitle } from '../controls/PageTitle.tsx'
import { StorageAlert } from '../storage/StorageAlert.tsx'
import '../controls/whole-window.css'
import './sheet.css'

const close = () => actions.openDialog(null)

interface SheetProps extends ComponentProps<'dialog'> {
  title: string
  /** Names the browser's tab. Defaults to the title. */
  pageTitle?: string | undefined
  /** They stand in the header. */
  tools: ReactNode
  /** The label of the closing button. */
  exit?: string
  /** Stands before the title, in place of the site's plain name. */
  logo?: ReactNode
}

/** A page that fills the window. It takes the focus, so that keys scroll it. */
export function Sheet(props: SheetProps) {
  const {
    title,
    pageTitle = title,
    tools,
    exit = 'Close',
    logo = 'Netsplit',
    className = '',
    children,
    ...rest
  } = props
  const dialog = useModal()
  useEffect(() => {
    dialog.current?.focus()
    document.documentElement.toggleAttribute('data-whole-window', true)
    return () => document.documentElement.removeAttribute('data-whole-window')
  }, [dialog])
  return (
    <dialog
      ref={dialog}
      className={`whole-window sheet ${className}`}
      aria-label={title}
      tabIndex={-1}
      // A file field also fires `cancel`.
      onCancel={({ target, currentTarget }) => target === currentTarget && close()}
      {...rest}
    >
      <PageTitle name={pageTitle} />
      <div className="sheet-header">
        <b>
          <span>{logo}</span> {title}
        </b>
        {tools}
        <Button title="Close (Esc)" onClick={close}>
          {exit}
        </Button>
      </div>
      {children}
      <StorageAlert />
    </dialog>
  )
}
