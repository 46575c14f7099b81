import { escaped } from '../base/formats/xml.ts'
import { markQuestion, promptOf, rightText, workedAnswer } from '../practice/answer.ts'
import { paragraph, svgOf } from '../practice/export/markup.ts'
import { type Kind, questionOf } from '../practice/question.ts'
import type { Task } from './assignment.ts'
import type { Check } from './job.ts'
import {
  earlierText,
  failureText,
  hasWeights,
  MISSING,
  rounded,
  type Row,
  savedText,
  type TaskMark,
  totalText,
  weightOf,
} from './marks.ts'
import type { Answered } from './practice-task.ts'
import type { Student } from './students.ts'
import { WORDS_STYLE, wordsHtml } from './written-html.ts'
import type { WrittenTask } from './written-task.ts'

/** A file name for each student. No two are equal, also on a disk that ignores letter case. */
export function feedbackNames(students: readonly Student[]): string[] {
  const counts = new Map<string, number>()
  return students.map(({ name, id }) => {
    const words = (text: string) =>
      text
        .toLowerCase()
        .slice(0, 35)
        .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
    const stem = [...words(name), ...words(id), 'feedback'].join('-')
    const count = (counts.get(stem) ?? 0) + 1
    counts.set(stem, count)
    return `${stem}${count > 1 ? `-${count}` : ''}.html`
  })
}

const STYLE = `body { max-width: 660px; margin: 2em auto; padding: 0 16px; color: #171b24; font: 16px/1.45 system-ui, sans-serif; overflow-wrap: anywhere }
h2 { margin-top: 2em; padding-top: 1em; border-top: 1px solid #d9d7cd }
p { margin: 0.4em 0 }
small { color: #596170 }
svg, img { max-width: 100%; height: auto }
section { margin: 0.8em 0; padding: 0.3em 0.9em; border-left: 4px solid #b3261e; background: #faf9f5; break-inside: avoid }
.right { border-color: #087a5b }
.written { white-space: pre-wrap }
section.written { border-color: #596170 }
${WORDS_STYLE}`

/** A page with a student's marks and worked answers. It loads nothing, and names no other student. */
export async function feedbackHtml(title: string, tasks: readonly Task[], row: Row): Promise<string> {
  const heading = escaped(title === '' ? 'Feedback' : `${title}: feedback`)
  const bodies = await Promise.all(tasks.map((task, i) => taskHtml(task, row.tasks[i] as TaskMark, hasWeights(tasks))))
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<title>${heading}</title>
<style>${STYLE}</style>
<main>
<h1>${heading}</h1>
<p><bdi>${escaped(row.name)}</bdi>${row.id && ` (<bdi>${escaped(row.id)}</bdi>)`}: <b>${totalText(row, 'weighted')}</b></p>
${row.saved && aside(`For the hand-in of ${savedText(row.saved)}.${row.earlier.length > 0 ? ` Earlier: ${earlierText(row)}.` : ''}`)}
${bodies.join('\n')}
</main>
</html>
`
}

const aside = (text: string): string => `<p><small>${escaped(text)}</small></p>`

const verdictHtml = (isRight: boolean, content: string): string =>
  `<section${isRight ? ' class="right"' : ''}>${content}</section>`

/** Students get this page, so it has no model answer. */
function writtenHtml(task: WrittenTask, { mark, of, written }: TaskMark): string {
  const { title, figure } = task
  return [
    `<h2>${escaped(title)}: ${mark === null ? 'not marked yet' : `${mark} of ${of}`}</h2>`,
    wordsHtml(task),
    ...(figure ? [`<img src="${figure.image}" alt="${escaped(figure.description)}">`] : []),
    written
      ? `<section class="written" dir="auto">${escaped(written.answer)}</section>`
      : verdictHtml(false, paragraph(MISSING)),
    ...(written?.comment ? [`<p class="written" dir="auto"><b>Comment:</b> ${escaped(written.comment)}</p>`] : []),
  ].join('\n')
}

async function taskHtml(task: Task, marked: TaskMark, isWeighted: boolean): Promise<string> {
  if (task.type === 'written') return writtenHtml(task, marked)
  const { mark, of, checks, problem } = marked
  const bodies = checks.map(async (check) =>
    task.type === 'practice' && check.question
      ? await workedHtml(task.kind, check.title, check.question)
      : testHtml(check),
  )
  return [
    `<h2>${escaped(task.title)}: ${mark} of ${of}</h2>`,
    isWeighted ? aside(`This counts as ${rounded((weightOf(task) * (mark ?? 0)) / of)} of ${weightOf(task)}.`) : '',
    ...(await Promise.all(bodies)),
    problem === null ? '' : verdictHtml(false, paragraph(problem)),
  ].join('\n')
}

const testHtml = (check: Check): string =>
  verdictHtml(check.passed, paragraph(check.passed ? `Passed: ${check.title}` : `Failed: ${failureText(check)}`))

async function workedHtml(kind: Kind, title: string, answered: Answered): Promise<string> {
  const question = await questionOf(kind, answered)
  const { score, marks } = markQuestion(question, answered.responses)
  const worked = workedAnswer(question)
  const parts = marks.map(({ part, score: own }, i) => {
    const given = answered.responses[part.id]?.trim() ?? ''
    const verdict = given === '' ? 'No answer.' : own === 1 ? 'Right.' : own > 0 ? 'Partly right.' : 'Not right.'
    return verdictHtml(
      own === 1,
      [
        paragraph(promptOf(part)),
        `<p><b>${verdict}</b>${given && ` You answered “<bdi>${escaped(given)}</bdi>”.`}`,
        `${own < 1 ? `The answer is <b>${escaped(rightText(part))}</b>.` : ''}</p>`,
        ...(worked[i]?.reasons ?? []).map(aside),
      ].join('\n'),
    )
  })
  return [
    `<h3>${title}: ${rounded(score)} of 1</h3>`,
    paragraph(question.text),
    svgOf(question, true),
    aside(question.assumptions),
    ...parts,
  ].join('\n')
}
