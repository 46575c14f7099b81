import type { Page } from '@playwright/test'
import { ETCD_000, ETCD_002, jepsenLog } from '../../src/check/formats/etcd-histories.testing.ts'
import { axeOf } from '../support/axe.ts'
import { expect, test } from '../support/lab-page.ts'

const WORKLOAD = { rate: 25, readShare: 0.5, keys: 3, distribution: 'uniform' }

async function drop(page: Page, name: string, text: string): Promise<void> {
  await page.evaluate(
    ([file, content]) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([content], file))
      window.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    },
    [name, text] as const,
  )
}

const verdict = (page: Page) => page.locator('.verdict')

test('judges the run up to the moment on show, and goes on as it grows', async ({ lab, page }) => {
  await lab.open()
  await lab.dispatch({ type: 'workload', workload: WORKLOAD })
  await lab.advance(1_500)
  await lab.inspect('Clients')
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  await expect(verdict(page).getByRole('status')).toHaveText('Linearizable')
  const early = Number(await verdict(page).getAttribute('data-judged'))
  expect(early).toBeGreaterThan(10)
  await lab.advance(1_500)
  await expect.poll(async () => Number(await verdict(page).getAttribute('data-judged'))).toBeGreaterThan(early + 10)
  await expect(page.locator('.operation')).toHaveCount(6)
  const newest = await page.locator('[data-operation]').first().getAttribute('data-operation')
  await page.getByRole('button', { name: 'Older requests' }).click()
  await expect(page.locator(`[data-operation="${newest}"]`)).toHaveCount(0)
  await lab.seek(900)
  await expect.poll(async () => Number(await verdict(page).getAttribute('data-judged'))).toBeLessThan(early)
})

test('shows when each operation takes effect, walks by keyboard, and moves the run @release', async ({ lab, page }) => {
  await lab.open()
  await lab.dispatch({ type: 'workload', workload: WORKLOAD })
  await lab.advance(1_500)
  await lab.inspect('Clients')
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  await page.getByRole('switch', { name: 'Show an order' }).click()
  await expect(page.locator('.history-point').first()).toBeVisible()

  const bars = page.locator('.history-bar')
  await bars.first().focus()
  const before = await page.locator(':focus').getAttribute('data-operation-bar')
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => page.locator(':focus').getAttribute('data-operation-bar')).not.toBe(before)
  const label = (await page.locator(':focus').getAttribute('aria-label')) ?? ''
  expect(label).toMatch(/^[A-Z][a-z]+: .+ (from|asked at) \d+\.\d{3} s/)
  const call = Number(/(?:from|asked at) (\d+\.\d{3}) s/.exec(label)?.[1])
  await page.keyboard.press('Enter')
  await expect.poll(async () => Math.abs((await lab.state()).atMs / 1000 - call)).toBeLessThan(0.002)

  const axis = await page.locator('.history-axis').boundingBox()
  if (axis === null) throw new Error('there is no axis')
  await page.mouse.click(axis.x + 10, axis.y + 10)
  await expect.poll(async () => (await lab.state()).atMs / 1000).toBeLessThan(call)
  const { violations } = await axeOf(page).include('.client-history').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
})

test('shows which levels a run with a stale read keeps, and the two operations that break the next @release', async ({
  lab,
  page,
}) => {
  await lab.open('?scenario=raft/stale-read-dirty')
  await lab.seek(1_000)
  await lab.inspect('Clients')
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  await expect(verdict(page)).toContainText('It keeps: causal.')
  const stale = page.locator('[data-operation][data-tone="bad"]')
  await expect(stale).toContainText(/Eve: read x→ 5.* ms.*stale/)
  await expect(stale).toBeInViewport()
  // A click goes to an answer, and later requests stay listed.
  const requests = page.locator('.operation')
  await requests.last().click()
  await expect(requests.first()).toContainText('later')
  await requests.first().click()
  await expect(stale).toBeVisible()
  const rung = (level: string) => page.locator(`.ladder [data-level="${level}"]`)
  await expect(rung('causal')).toHaveAttribute('data-verdict', 'ok')
  await expect(rung('linearizable')).toContainText('promised')
  await expect(rung('linearizable')).toContainText('After Cleo: x = 7 · ok there is no place for Eve: read x · 5.')
  await rung('linearizable').getByRole('button', { name: 'Show both' }).click()
  const pair = page.locator('.history-bar[data-pointed]')
  await expect(pair).toHaveCount(2)
  // The answer stands on the time axis where it came, and a click on it takes the run there.
  await pair.last().click()
  await expect.poll(async () => (await lab.state()).atMs).toBeCloseTo(874, 0)
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  const { violations } = await axeOf(page).include('.client-history').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
})

/** Each of two transactions reads what the other writes. */
const SKEW = `
  {:type :invoke, :f :txn, :process 0, :value [[:r :x nil] [:w :y 1]]}
  {:type :invoke, :f :txn, :process 1, :value [[:r :y nil] [:w :x 1]]}
  {:type :ok, :f :txn, :process 0, :value [[:r :x nil] [:w :y 1]]}
  {:type :ok, :f :txn, :process 1, :value [[:r :y nil] [:w :x 1]]}`

test('draws and judges a history that is dropped on the page, and gives the run back', async ({ lab, page }) => {
  await lab.open()
  await drop(page, 'etcd_000.log', jepsenLog(ETCD_000))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  await expect(page.getByText(/cannot be placed\. The longest order of the others/)).toBeVisible()
  await page.locator('.verdict-who').click()
  await expect(page.locator('.history-bar[data-stuck]')).toBeInViewport({ ratio: 1 })
  const { violations } = await axeOf(page).include('.client-history').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])

  await drop(page, 'etcd_002.log', jepsenLog(ETCD_002))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  await drop(page, 'skew.edn', SKEW)
  await expect(verdict(page).getByRole('status')).toHaveText('Not serializable')
  await expect(page.getByRole('img', { name: 'A cycle: T1 rw x to T2 rw y to T1' })).toBeVisible()
  const { violations: others } = await axeOf(page).include('.client-history').analyze()
  expect(others.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
  await drop(page, 'etcd_002.log', jepsenLog(ETCD_002))
  await drop(page, 'odd.log', 'INFO  jepsen.util - 0 :ok :read 1')
  await expect(page.getByText('odd.log:1: expected a call (:invoke) of process 0 first')).toBeVisible()
  await expect(page.getByRole('heading', { name: 'etcd_002.log' })).toBeVisible()
  await page.getByRole('button', { name: 'Back to the run' }).click()
  await expect(page.getByText('Nobody has asked for anything yet.')).toBeVisible()
})

/** Operations one after the other at one key, as Jepsen writes them. */
const long = (count: number, last: string): string =>
  Array.from({ length: count }, (_, i) => {
    const [f, asked, told] = i % 2 === 0 ? ['write', i, i] : ['read', 'nil', i === count - 1 ? last : i - 1]
    const event = (type: string, at: number, value: number | string | undefined) =>
      `{:type :${type}, :f :${f}, :process ${i % 12}, :time ${at * 1_000_000}, :value ${value}}`
    return `${event('invoke', 2 * i, asked)}\n${event('ok', 2 * i + 1, told)}\n`
  }).join('')

test('a history of 60,000 operations is read while the page goes on @timed', async ({ lab, page }) => {
  await lab.open()
  // The longest time for which the page could not answer.
  await page.evaluate(() => {
    const seen = window as unknown as { longest: number }
    seen.longest = 0
    let last = performance.now()
    const tick = () => {
      seen.longest = Math.max(seen.longest, performance.now() - last)
      last = performance.now()
      setTimeout(tick, 0)
    }
    tick()
  })
  await drop(page, 'long.edn', long(60_000, '-5'))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  expect(await page.evaluate(() => (window as unknown as { longest: number }).longest)).toBeLessThan(10_000)
})

test('a history of 60,000 operations is drawn once while the run plays @release', async ({ lab, page }) => {
  await lab.open()
  await drop(page, 'long.edn', long(60_000, '-5'))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  await expect(page.locator('.verdict-who')).toContainText('read · -5')
  expect(await page.locator('.history-bar, .history-pile').count()).toBeLessThan(2_000)

  const changes = await page.evaluate(async () => {
    let count = 0
    const observer = new MutationObserver((records) => (count += records.length))
    observer.observe(document.querySelector('.client-history') as Element, {
      subtree: true,
      childList: true,
      attributes: true,
    })
    await new Promise((resolve) => setTimeout(resolve, 1_000))
    observer.disconnect()
    return count
  })
  expect(changes).toBe(0)
  await page.locator('.verdict-who').click()
  await expect(page.locator('.history-bar[data-stuck]')).toBeInViewport({ ratio: 1 })
})

test('a first value is inferred, said, and can be set @release', async ({ lab, page }) => {
  await lab.open()
  await drop(page, 'zero.log', jepsenLog('0ir 0or0 1ic03 1oc03 0ir 0or3'))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  const first = page.getByRole('textbox', { name: 'First value' })
  await expect(first).toHaveValue('0')
  await expect(page.getByText('A client sees it before anybody writes.')).toBeVisible()
  await first.fill('7')
  await first.press('Enter')
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  const { violations } = await axeOf(page).include('.client-history').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
})

test('a history passes only with the first value that it needs, and with all its answers', async ({ lab, page }) => {
  await lab.open()
  const first = page.getByRole('textbox', { name: 'First value' })
  const give = async (value: string) => {
    await first.fill(value)
    await first.press('Enter')
    await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
  }
  await drop(page, 'h.log', jepsenLog('0ir 0or9'))
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'illegal')
  await expect(page.getByText('A client sees 9 before anybody writes it.')).toBeVisible()
  await give('9')
  await drop(page, 'h.log', '[{"client": 1, "call": 0, "return": 9, "input": "read"}]')
  await expect(verdict(page)).toContainText('Undecided1 answer could not be judged. In line 1, the read has returned')
  await expect(first).toHaveValue('')
  await drop(page, 'h.edn', '{:type :ok, :f :txn, :process 0, :value [[:r :x 4] [:w :x 5]]}')
  await expect(verdict(page)).toContainText('UndecidedNo transaction wrote x = 4.')
  await give('{x 4}')
  const { violations } = await axeOf(page).include('.client-history').analyze()
  expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
})

test('a history in JSON is told from a scenario @release', async ({ lab, page }) => {
  await lab.open()
  const history = [
    { client: 'c1', call: 0, return: 10, input: { type: 'put', key: 'x', value: '1' }, output: true },
    { client: 'c2', call: 20, return: 30, input: { type: 'get', key: 'x' }, output: '1' },
  ]
  await drop(page, 'history.json', JSON.stringify(history))
  await expect(page.getByRole('heading', { name: 'history.json' })).toBeVisible()
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'ok')
})

test('Clients and Metrics tell a lost write and a failed request first @release', async ({ lab, page }) => {
  await lab.open('?scenario=ring/last-write-loses-one')
  await lab.until('second was written')
  await lab.advance(20)
  await lab.inspect('Clients')
  await expect(verdict(page)).toContainText('A confirmed write is lost')
  await expect(page.getByRole('heading', { name: 'What it keeps' })).toHaveCount(0)
  await lab.seek(6_000)
  await expect(verdict(page)).toContainText('Not linearizable')
  for (const verb of [{ crash: 'n2' }, { crash: 'n3' }, { write: 'x = third', via: 'n1' }]) await lab.dispatch(verb)
  await lab.advance(5_000)
  await lab.inspect('Metrics')
  await expect(page.locator('.metric')).toContainText([/Requests without success1 of 5/, /Slowest of 4 successes/])
})
