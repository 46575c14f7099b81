import { expect as expectLab, Lab } from '../../src/playwright/index.ts'
import { expect, test } from '../support/lab-page.ts'
import { partsOf } from './pptx.ts'

const LESSON = {
  format: 1,
  lab: 'raft',
  title: 'Mine <b> & more',
  seed: 1,
  beats: [
    { ask: 'Who leads?', among: 'servers', right: '{} is leader', notes: 'Wait for **hands**.' },
    { when: 'there is a leader', reveal: 'Its timer ran out first.' },
    {
      do: 'Start an election.',
      label: 'Crash the leader',
      done: 'there is a candidate',
      showMe: { crash: 'leader' },
      wrong: [{ label: 'Crash a follower', try: { crash: 'follower' }, delay: '1s', tell: 'The leader goes on.' }],
    },
    { tell: 'A timer has run out.' },
  ],
  until: '3s',
}

test('a lesson of my own becomes slides with notes and links, and its question shows no answer', async ({
  lab,
  page,
}) => {
  test.slow()
  await lab.open('?lab=ping')
  await page.evaluate((file) => window.netsplit.open(file), LESSON)
  await page.keyboard.press('s')
  const part = page.getByRole('region', { name: 'For a talk' })
  await part.getByLabel('Slides open live at').fill('example.edu')
  await part.getByRole('button', { name: 'PowerPoint' }).click()
  await expect(part).toContainText('Expected the address of Netsplit’s page')
  await part.getByLabel('Slides open live at').fill('https://example.edu/lab/')
  const coming = page.waitForEvent('download')
  await part.getByRole('button', { name: 'PowerPoint' }).click()
  const read = await partsOf(await coming)
  expect(await read('slides/slide1.xml')).toContain('Mine &lt;b&gt; &amp; more')
  expect(await read('slides/slide2.xml')).toContain('Who leads?')
  expect(await read('slides/slide2.xml')).not.toContain('The answer is')
  expect(await read('slides/slide3.xml')).toContain('The answer is')
  expect(await read('slides/slide4.xml')).toMatch(/Crash a follower.*Crash the leader/s)
  expect(await read('notesSlides/notesSlide2.xml')).toContain('Wait for hands.')
  expect(await read('slides/_rels/slide3.xml.rels')).toContain('https://example.edu/lab/?step=2#lesson=1.raft.')
  expect((await lab.state()).atMs).toBe(0)
})

test('a comparison opens in Playwright, answers for each side, and is filmed @release', async ({ lab: own, page }) => {
  test.slow()
  await own.open('?lab=ping')
  const lab = new Lab(page)
  const opened = await lab.open('acks/same-crash')
  expect([opened.atMs, opened.sides?.map(({ name }) => name)]).toEqual([0, ['acks=1', 'acks=all']])
  await expectLab(lab.side('acks=all')).toSatisfy('fox is on b2', { withinMs: 2_000 })
  await expectLab(lab.side('acks=1')).not.toSatisfy('fox is on b2')
  await expect(lab.side('acks=2').holds('b1 is up')).rejects.toThrow('expected “acks=1” or “acks=all”')
  await lab.seek(2_050)
  await lab.crash('b3')
  await expectLab(lab).toSatisfy('not b3 is up')
  const fingerprint = await lab.fingerprint()
  const sizes = await page.evaluate(async () => [
    (await window.netsplit.render({ format: 'gif', toMs: 200, speed: 1 })).size,
    (await window.netsplit.render({ format: 'png', toMs: 2_000, caption: '' })).size,
  ])
  expect(Math.min(...sizes)).toBeGreaterThan(20_000)
  expect(await lab.fingerprint()).toBe(fingerprint)
})

test('a lesson with runs of two labs becomes slides @release', async ({ lab, page }) => {
  test.slow()
  await lab.open('?lab=ping')
  const beats = [{ tell: 'This is Raft.' }, { run: { lab: 'gossip' }, tell: 'This is gossip.' }]
  const slides = await page.evaluate(
    async (file) => {
      await window.netsplit.open(file)
      return (await window.netsplit.slides({ format: 'pdf' })).slides
    },
    { ...LESSON, beats },
  )
  expect(slides).toBe(1 + beats.length)
})
