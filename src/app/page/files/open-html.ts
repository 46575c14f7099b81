import { contentIn } from '../../../files/saved-runs/html-file.ts'
import { actions } from '../../core/actions.ts'
import { openRunOf } from '../../core/address/address.ts'
import { leaveLink } from '../../core/address/entries.ts'
import { roughTextOf } from '../../core/open/file-kind.ts'

/** Opens the run or lesson in a file from *Share*, *HTML file*. The file's own code does not run. */
export async function openHtmlFile(file: File): Promise<void> {
  // Only the link and its query are taken from the file.
  const content = contentIn(await roughTextOf(file))
  // A page that fills the window would hide the run or the notice.
  actions.openDialog(null)
  if (content === null) {
    const text = `${file.name} is a web page that holds no run or lesson. Double-click it to open it in your browser.`
    return actions.say({ text, tone: 'bad' })
  }
  leaveLink()
  actions.endWelcome()
  await openRunOf(new URLSearchParams(content.query), content.link && `#${content.link}`)
}
