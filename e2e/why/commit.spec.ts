import { expect, type LabPage, test } from '../support/lab-page.ts'

async function pressWhy({ caption, page }: LabPage, question: string | RegExp) {
  await caption.getByRole('button', { name: 'Why?' }).click()
  const figure = page.getByRole('figure', { name: question })
  await expect(figure).toBeVisible()
  return figure
}

const begin = (process: string, value: string) => ({ type: 'act', process, action: { type: 'begin', value } })

for (const seed of [1, 2, 3]) {
  test(`the headline’s Why? draws the vote that binds a Paxos proposer, with seed ${seed} @release`, async ({
    lab,
  }) => {
    await lab.open(`?lab=paxos&sandbox&seed=${seed}`)
    await lab.dispatch(begin('n1', 'blue'))
    await lab.advance(2000)
    await lab.dispatch(begin('n3', 'orange'))
    await lab.advance(5000)
    await expect(lab.caption).toContainText('n3 wanted orange, but had to take blue')
    const figure = await pressWhy(lab, 'Why does n3 propose blue instead of orange?')
    await expect(figure).toContainText('vote for blue in ballot 1.1')
    await expect(figure).toContainText('must propose blue')
  })

  test(`the headline’s Why? draws a blocked order and its abort, with seed ${seed} @release`, async ({ lab, page }) => {
    await lab.open(`?lab=transactions&topic=two-phase&sandbox&seed=${seed}`)
    await lab.dispatch({ crashAfterVotes: 'desk' })
    await lab.dispatch({ order: 'latte', client: 'c1' })
    await lab.advance(5000)
    const blocked = await pressWhy(lab, 'Why do the services keep their locks for Ada’s order?')
    await expect(blocked).toContainText('All four services have a yes on disk')
    await expect(blocked).toContainText('no commit')
    await page.keyboard.press('Escape')
    await lab.dispatch({ restart: 'desk' })
    await lab.advance(15_000)
    await expect(await pressWhy(lab, 'Why does Ada get no answer?')).toContainText('presumed abort')
  })
}
