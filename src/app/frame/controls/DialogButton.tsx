import type { ReactNode } from 'react'
import { actions } from '../../core/actions.ts'
import type { PageState } from '../../core/state.ts'
import { useStore } from '../../core/store.ts'
import { Tool } from '../../../ui/Tool.tsx'

interface DialogButtonProps {
  dialog: NonNullable<PageState['dialog']>
  className: string
  label?: string
  title: string
  children: ReactNode
}

/** Opens a dialog, and closes it again. */
export function DialogButton({ dialog, ...tool }: DialogButtonProps) {
  const open = useStore((s) => s.dialog === dialog)
  return <Tool {...tool} popup="dialog" expanded={open} onClick={() => actions.openDialog(open ? null : dialog)} />
}
