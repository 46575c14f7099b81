import { actions } from '../../core/actions.ts'
import { openDropped } from '../../teach/assignment/dropped.ts'
import { keepLessonInAddress } from '../../core/open/open-lesson.ts'
import { useStore } from '../../core/store.ts'
import { showForeign, showScenario, showSides } from '../../core/open/open-scenario.ts'
import { openText } from '../../core/open/open-text.ts'
import { readUpload } from './scenario-upload.ts'
import { openHistory } from '../../core/pages/open-history.ts'
import type { Sided } from '../../../files/comparison/sides.ts'
import { notesOf } from '../../../files/scenario/scenario-file.ts'
import type { Scenario } from '../../../files/scenario/scenario.ts'
import { warningsIn } from '../../../files/scenario/scenario-text.ts'
import { roughTextOf } from '../../core/open/file-kind.ts'
import { hush } from '../../core/notices.ts'

/** Opens a user's file. On error, shows a notice and keeps the current run. */
export async function openFiles(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<void> {
  const only = files.length === 1 && folders.length === 0 ? files[0] : undefined
  if (only !== undefined && /\.html?$/i.test(only.name))
    return await (await import('./open-html.ts')).openHtmlFile(only)
  if (only !== undefined && (await isBackup(only))) return await (await import('./open-backup.ts')).openBackupFile(only)
  if (await openDropped(files, folders)) return
  if (only !== undefined && (await openText(only))) return
  const said = useStore.getState().notices.bad
  const read = await readUpload(files)
  if (!read.ok) actions.say({ text: read.error.replace(/(?<!\?)$/, '.'), tone: 'bad' })
  else if ('type' in read.value)
    await (await import('../../core/open/open-script.ts')).openScript(read.value, files[0]?.name ?? '')
  else if ('typed' in read.value) openHistory(read.value.typed)
  else if ('recording' in read.value)
    await (await import('../../play/live/open-recording.ts')).openRecording(read.value.recording, files[0]?.name ?? '')
  else if ('sides' in read.value) {
    if ((await showSides(read.value, '')) === null && read.value.steps.length > 0)
      keepLessonInAddress(read.value.source)
  } else if ('opened' in read.value) {
    await (await import('../../play/program/open-program.ts')).openProgram(read.value.opened)
    hush('bad', said)
  } else if ('configFile' in read.value)
    await (await import('../../play/config-file/open-config-file.ts')).openConfigFile(read.value)
  else if ('history' in read.value || 'verdict' in read.value) showForeign(read.value, said)
  else if ('lines' in read.value)
    await (await import('../../share/sharing/open-trace.ts')).openTrace(read.value, files[0]?.name ?? 'trace')
  else if ('ok' in read.value) await (await import('../../core/open/open-shared.ts')).openRead(read.value)
  else if ((await showScenario(read.value, '', said)) === null && read.value.scenario.steps.length > 0)
    keepLessonInAddress(read.value.scenario.source)
  if (read.ok && ('sides' in read.value || 'scenario' in read.value)) await warnOfText(files[0] as File, read.value)
}

/** A backup may be larger than any other JSON file, so only its beginning is read. */
async function isBackup(file: File): Promise<boolean> {
  return /^\s*\{\s*"netsplit"\s*:\s*"backup"/.test(await roughTextOf(file.slice(0, 100)))
}

async function warnOfText(file: File, read: Sided | { scenario: Scenario }): Promise<void> {
  const [warning] = warningsIn(await roughTextOf(file), file.name)
  const notes = notesOf(read).map((note) => `${note}.`)
  if (warning !== undefined) actions.say({ text: [`${warning}.`, ...notes].join(' '), tone: 'bad' })
  else if (notes.length > 0) actions.say({ text: notes.join(' '), tone: 'plain' })
}
