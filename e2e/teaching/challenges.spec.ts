import { readFileSync } from 'node:fs'
import { verify } from '../../src/cli/verify.ts'
import { MISTAKES } from '../../src/labs/raft/protocol/config.ts'
import { expect, test } from '../support/lab-page.ts'

test('a challenge is judged as one works at it, and what is handed in is verified by the command line', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/two-leaders-by-mistake')
  const task = page.getByRole('region', { name: 'Exercise' })
  await expect(task.getByText('Not solved yet')).toBeVisible()
  await task.getByRole('button', { name: 'Hint' }).click()
  await expect(task.getByText('Hint 1.')).toBeVisible()
  await lab.advance(10)
  const mistakes = Object.fromEntries(MISTAKES.map((name) => [name, name === 'voteTwice']))
  await lab.dispatch({ type: 'configure', config: { mistakes } })
  await lab.dispatch({ type: 'fire', process: 'n1', timer: 'election' })
  await lab.dispatch({ type: 'fire', process: 'n2', timer: 'election' })
  await expect(task.getByText('2 of 2')).toBeVisible()
  await expect(task.getByText('Not solved yet: press Play')).toBeVisible()
  await lab.until('violation of "Election Safety"')
  await expect(task.getByRole('heading', { name: /^Solved/ })).toBeVisible()
  await task.getByRole('textbox', { name: 'Your name' }).fill('Zoë A')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    task.getByRole('button', { name: 'Save to hand in' }).click(),
  ])
  expect(file.suggestedFilename()).toBe('zoë-a-raft-two-leaders-by-mistake-hand-in.json')
  await expect(task.getByText('Saved. Send this file to your teacher.')).toBeVisible()
  const data: unknown = JSON.parse(readFileSync(await file.path(), 'utf8'))
  expect(await verify(data, 'hand-in.json')).toMatchObject({ outcome: 'passed', challenge: { verdict: 'met' } })

  await task.getByRole('button', { name: 'Next exercise' }).click()
  await expect(task.getByText('Not solved yet')).toBeVisible()
  await expect(page).not.toHaveURL(/two-leaders-by-mistake/)
})

test('a challenge greys out what it does not allow, and Undo takes a move back @release', async ({ lab, page }) => {
  await lab.open('?scenario=raft/two-leaders-by-mistake')
  const task = page.getByRole('region', { name: 'Exercise' })
  await expect(task.getByText('Not solved yet')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Cut the network' })).toBeDisabled()
  await lab.server('n3').click()
  await expect(page.getByRole('menu')).not.toContainText('Crash')
  await page.keyboard.press('Escape')

  // A program can still send anything, and is judged for it.
  await lab.dispatch({ type: 'crash', process: 'n3' })
  await expect(task.getByText('That move is not allowed')).toBeVisible()
  await task.getByRole('button', { name: 'Undo' }).click()
  await expect(task.getByText('Not solved yet')).toBeVisible()
  await expect(lab.server('n3')).toHaveAttribute('data-status', 'up')
})

test('a challenge opens with a leader, starts again there, and the dock does not offer its mistake @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/lose-a-write')
  const leader = page.locator('[data-server][data-leader]')
  await expect(leader).toBeVisible()
  await expect(lab.dock.getByRole('button', { name: /^Write/ })).toBeVisible()
  await expect(page.getByRole('group', { name: 'Deciding settings' })).toHaveCount(0)
  const { atMs } = await lab.state()
  await lab.seek(0)
  await expect(leader).toHaveCount(0)
  await page.getByRole('button', { name: 'Start again' }).click()
  await expect(leader).toBeVisible()
  expect(await lab.state()).toMatchObject({ atMs, playing: false, commands: [] })
})
