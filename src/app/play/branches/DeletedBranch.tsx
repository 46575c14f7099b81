import { useEffect, useRef, useState } from 'react'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { Button } from '../../../ui/controls/buttons.tsx'

/** Says which branch was deleted, and offers to put it back. */
export function DeletedBranch() {
  const deleted = useStore((s) => s.tree.deleted)
  const count = useStore((s) => s.tree.branches.length)
  const [restored, setRestored] = useState<{ name: string; count: number } | null>(null)
  const line = useRef<HTMLParagraphElement>(null)
  const shownCount = useRef(count)

  // The button that was pressed is gone, so the focus needs a new place.
  useEffect(() => {
    if (count !== shownCount.current) (line.current?.querySelector('button') ?? line.current)?.focus()
    shownCount.current = count
  }, [count])

  function restore(): void {
    if (deleted === undefined) return
    setRestored({ name: deleted, count: count + 1 })
    actions.restoreBranch()
  }

  // The page's shortcuts do not reach into a modal dialog. In a field, Ctrl+Z undoes typing.
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && event.key.toLowerCase() === 'z'
      if (!isUndo || event.target instanceof HTMLInputElement) return
      event.preventDefault()
      restore()
    }
    const dialog = line.current?.closest('dialog')
    dialog?.addEventListener('keydown', onKey)
    return () => dialog?.removeEventListener('keydown', onKey)
  })

  return (
    <p ref={line} className="branches-deleted" role="status" tabIndex={-1}>
      {restored?.count === count && `“${restored.name}” is back. `}
      {deleted !== undefined && (
        <>
          Deleted “{deleted}”.{' '}
          <Button className="small" onClick={restore}>
            Undo
          </Button>
        </>
      )}
    </p>
  )
}
