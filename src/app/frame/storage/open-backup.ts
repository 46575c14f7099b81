import { openBackup } from '../../../ui/keep/backup.ts'
import { actions } from '../../core/actions.ts'
import { textOf } from '../../core/open/file-kind.ts'

export async function openBackupFile(file: File): Promise<void> {
  const problem = openBackup(await textOf(file))
  if (problem === null)
    return actions.say({ text: 'The backup is open. Your work is where you left it.', tone: 'plain' })
  // A page that fills the window would hide the notice.
  actions.openDialog(null)
  actions.say({ text: `${file.name}: ${problem}.`, tone: 'bad' })
}
