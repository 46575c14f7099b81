import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { builtIn, labsOnPage } from '../support/built-in.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

/** A verb, and then a name in quotation marks, in emphasis or with a capital. Tab and Enter are keys. */
const INSTRUCTION = /\b([Pp]ress|[Cc]lick|[Cc]hoose|[Oo]pen) (?!Tab\b|Enter\b)(?:[“*]+([^”*]+)|([A-Z][a-z]+))/g

type Part = Partial<Record<'title' | 'tell' | 'say' | 'do' | 'ask' | 'reveal' | 'label', unknown>> & {
  at?: string | number
  control?: string
  suggest?: string
}

const wordsOf = (part: Part): string =>
  [part.title, part.tell, part.ask, part.reveal, part.do, part.say].filter((one) => typeof one === 'string').join(' ')

/** A task with a label has buttons of its own. */
const controlOf = ({ label, control, suggest }: Part) => (label === undefined ? (control ?? suggest) : undefined)

/** The last instant that these parts of a script name. */
function latestMs(parts: readonly Part[]): number {
  const at = String(parts.findLast((part) => part.at !== undefined)?.at ?? 0)
  return Number.parseFloat(at) * (/\d ?s$/.test(at) ? 1_000 : 1)
}

/** Looks for each button that the words name, and opens what they say it is in. */
async function follow({ page }: LabPage, words: string): Promise<void> {
  if (/click a server/i.test(words)) await page.locator('[data-server]').first().click()
  for (const [, verb = '', marked, name = marked ?? ''] of words.matchAll(INSTRUCTION)) {
    if (words.includes(`${name} under ⋯`)) await page.getByRole('button', { name: 'More panels' }).click()
    const button = (['button', 'switch', 'tab', 'menuitem', 'menuitemradio'] as const)
      .map((role) => page.getByRole(role, { name }))
      .reduce((all, one) => all.or(one))
      .first()
    await expect(button, words).toBeVisible()
    if (verb.toLowerCase() === 'open') await button.click()
  }
}

for (const { id, path } of labsOnPage.flatMap((name) => builtIn(name, 'scenarios'))) {
  const text = readFileSync(path, 'utf8')
  if (!/press|click|choose|open|control:|suggest:/i.test(text)) continue
  const { beats, script = [] } = parse(text) as { beats?: Part[]; script?: Part[] }
  const naming = (beats ?? script).filter((part) => controlOf(part) ?? wordsOf(part).match(INSTRUCTION))
  if (naming.length === 0) continue
  test(`each button that ${id} names is on the page`, async ({ lab, page }) => {
    for (const part of naming) {
      await lab.switchTo(`?scenario=${id}${beats ? `&step=${beats.indexOf(part) + 1}` : ''}`)
      if (!beats) await lab.seek(latestMs(script.slice(0, script.indexOf(part) + 1)))
      await follow(lab, wordsOf(part))
      const control = controlOf(part)
      if (control !== undefined)
        await expect(page.locator(`[data-suggested], [data-control="${control}"]`).first(), control).toBeVisible()
    }
  })
}
