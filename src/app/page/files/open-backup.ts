import { decodeText } from '../../../base/decode-text.ts'
import { openBackup } from '../../../ui/keep/backup.ts'
import { actions } from '../../core/actions.ts'
import { bytesOf } from '../../core/open/file-kind.ts'
import { KEPT_KINDS } from './kept-kinds.ts'

export async function openBackupFile(file: File): Promise<void> {
  const text = decodeText(await bytesOf(file), file.name)
  if (!text.ok) return refuse(text.error)
  const problem = openBackup(text.value, KEPT_KINDS)
  if (problem !== null) return refuse(`${file.name}: ${problem}`)
  actions.say({ text: 'The backup is open. Its work is added to yours.', tone: 'plain' })
}

function refuse(error: string): void {
  // A page that fills the window would hide the notice.
  actions.openDialog(null)
  actions.say({ text: `${error}.`, tone: 'bad' })
}
