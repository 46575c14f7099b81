import { expect, type LabPage, test } from '../support/lab-page.ts'

const figureOf = ({ page }: LabPage, name: string) => page.getByRole('figure', { name })

const pressWhy = (lab: LabPage) => lab.caption.getByRole('button', { name: 'Why?' }).click()

const write = (process: string, value: string, client: string) => ({
  type: 'act',
  process,
  action: { type: 'write', value, client },
})

for (const seed of [1, 2, 3])
  test(`the headline’s Why? draws a death and the return from it, with seed ${seed} @release`, async ({
    lab,
    page,
  }) => {
    await lab.open(`?lab=gossip&sandbox&seed=${seed}`)
    await lab.dispatch({ isolate: 'g5' })
    await lab.advance(12_000)
    await pressWhy(lab)
    const verdict = await figureOf(lab, 'Why is g5 declared dead?').textContent()
    const judge = /(g\d+) is the first to declare g5 dead/.exec(verdict ?? '')?.[1]
    await page.keyboard.press('Escape')
    await lab.dispatch({ heal: 'all' })
    await lab.advance(15_000)
    await pressWhy(lab)
    const figure = figureOf(lab, 'Why is g5 alive again?')
    await expect(figure).toContainText('You cut g5 off.')
    await expect(figure).toContainText(`${judge} is the first to declare g5 dead`)
    await expect(figure).toContainText('2 beats 1')
  })

test('a bubble, the headline and a cell of the beliefs each explain themselves', async ({ lab, page }) => {
  await lab.open('?lab=gossip&sandbox&seed=1')
  await lab.dispatch({ type: 'clock', process: 'g15', driftPpm: -800_000 })
  await lab.advance(2000)
  await lab.dispatch(write('g1', 'deploy', 'c1'))
  await lab.advance(10)
  await lab.dispatch(write('g15', 'reload', 'c2'))
  await lab.advance(10_000)
  const rivals = figureOf(lab, 'Why does “deploy” win over the later “reload”?')
  await page.getByRole('button', { name: /overwritten\. Show its causes/ }).press('Enter')
  await expect(rivals).toContainText('higher stamp wins')
  await page.keyboard.press('Escape')
  await pressWhy(lab)
  await expect(rivals).toBeVisible()
  await page.keyboard.press('Escape')
  await lab.dispatch({ crash: 'g9' })
  await lab.advance(10_000)
  const cells = (await lab.inspect('Beliefs')).locator('.gossip-asks')
  const { width = 0, height = 0 } = (await cells.boundingBox()) ?? {}
  await cells.click({ position: { x: (8.5 * width) / 15, y: (1.5 * height) / 15 } })
  await expect(figureOf(lab, 'Why does g2 believe g9 dead?')).toContainText('You crashed g9.')
})
