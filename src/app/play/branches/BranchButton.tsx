import { Icon } from '../../../ui/icons.tsx'
import { DialogButton } from '../../frame/controls/DialogButton.tsx'
import { useStore } from '../../core/store.ts'

/** Opens the branches dialog. Shows the current branch's name if there are several. */
export function BranchButton() {
  const { name, branches } = useStore((s) => s.tree)
  const alone = branches.length === 0
  return (
    <DialogButton
      dialog="branches"
      className="button quiet branch-button"
      title={alone ? 'Branches, and runs to compare (B)' : `${branches.length + 1} futures of this run (B)`}
    >
      <Icon name="fork" />
      <span className="branch-name">{alone ? 'Branches' : name}</span>
      {!alone && <span className="badge">{branches.length + 1}</span>}
    </DialogButton>
  )
}
