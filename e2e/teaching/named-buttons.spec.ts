import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { builtIn, sweptLabs } from '../support/built-in.ts'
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

/** The parts of a scenario that name a button, each with the address and the instant at which it is shown. */
function namingParts({ id, path }: { id: string; path: string }): { part: Part; query: string; ms: number | null }[] {
  const text = readFileSync(path, 'utf8')
  if (!/press|click|choose|open|control:|suggest:/i.test(text)) return []
  const { beats, script = [] } = parse(text) as { beats?: Part[]; script?: Part[] }
  return (beats ?? script)
    .map((part, i) => ({
      part,
      query: `?scenario=${id}${beats ? `&step=${i + 1}` : ''}`,
      ms: beats ? null : latestMs(script.slice(0, i + 1)),
    }))
    .filter(({ part }) => controlOf(part) ?? wordsOf(part).match(INSTRUCTION))
}

for (const name of sweptLabs) {
  const naming = builtIn(name, 'scenarios').flatMap(namingParts)
  if (naming.length === 0) continue
  test(`each button that a scenario of ${name} names is on the page @release`, async ({ lab, page }) => {
    for (const { part, query, ms } of naming)
      await test.step(query, async () => {
        await lab.switchTo(query)
        if (ms !== null) await lab.seek(ms)
        await follow(lab, wordsOf(part))
        const control = controlOf(part)
        if (control !== undefined)
          await expect(page.locator(`[data-suggested], [data-control="${control}"]`).first(), control).toBeVisible()
        await page.keyboard.press('Escape')
      })
  })
}
