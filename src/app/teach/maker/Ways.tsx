import { useState } from 'react'
import { stringify } from 'yaml'
import { hasNotes, labOf } from '../../../files/saved-runs/lesson-link.ts'
import { MAX_LINK, SAFE_LINK } from '../../../files/saved-runs/link.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { copyText } from '../../frame/controls/clipboard.ts'
import { fileName, save } from '../../frame/controls/save.ts'
import { AddToCourse } from '../course/AddToCourse.tsx'
import type { EditedFile } from '../../learn/lesson/editing.ts'
import { embedCodeOf, HAS_ANSWERS, hasQuestions, useLessonLinks } from './use-lesson-link.ts'

/** Offers a lesson as a link, a file or embed code. */
export function Ways({ file, onPresent }: { file: EditedFile; onPresent(): void }) {
  const links = useLessonLinks(file)
  const [said, setSaid] = useState<{ text: string; byHand?: string } | null>(null)
  const page = location.origin + location.pathname
  const copy = async (text: string, done: string) => {
    const caution = text.length > SAFE_LINK ? ' It is long, and some programs cut long links; a file is safer.' : ''
    if (await copyText(text)) setSaid({ text: done + caution })
    else setSaid({ text: 'The browser does not let the page copy. Copy this by hand:', byHand: text })
  }
  const saveFile = () => {
    const name = fileName([labOf(file), file.title], 'yaml')
    save(name, new Blob([stringify(file, { aliasDuplicateObjects: false })], { type: 'application/yaml' }))
    setSaid({
      text: `Saved as ${name}${hasNotes(file) ? ', with your speaker notes' : ''}. Drop it on this page to open it.`,
    })
  }
  const answers = hasQuestions(file) ? ` ${HAS_ANSWERS}` : ''
  const copyLink = () =>
    copy(`${page}#${links.student}`, `Link copied${hasNotes(file) ? ', without your speaker notes' : ''}.${answers}`)
  const copyCode = () => copy(embedCodeOf(links.student), 'Embed code copied. Paste it into a web page.')
  const copyOwn = () => copy(`${page}#${links.teacher}`, 'Link copied, with your speaker notes. Keep it to yourself.')
  return (
    <>
      <div className="row maker-ways">
        <Tool className="button primary" disabled={whyNot(links.student)} onClick={() => void copyLink()}>
          Copy link
        </Tool>
        {hasNotes(file) && (
          <Tool disabled={whyNot(links.teacher)} onClick={() => void copyOwn()}>
            Copy link with notes
          </Tool>
        )}
        <Tool onClick={saveFile}>Save file</Tool>
        <Tool disabled={whyNot(links.student)} onClick={() => void copyCode()}>
          Copy embed code
        </Tool>
        <Tool onClick={onPresent}>Present</Tool>
        <AddToCourse item={{ lesson: file }} />
      </div>
      <p role="status">
        {said?.text ??
          `To change it later, open the ${hasNotes(file) ? 'link with notes' : 'link'} or the file and choose Share.`}
      </p>
      {said?.byHand && (
        <input
          className="input"
          readOnly
          aria-label="Text to copy"
          value={said.byHand}
          onFocus={({ target }) => target.select()}
        />
      )}
    </>
  )
}

const whyNot = (link: string): string | null => (link.length > MAX_LINK ? 'Too long for a link; save the file' : null)
