import type { Page } from '@playwright/test'
import { hashFunctions } from '../../src/labs/ring/protocol/hash/functions.ts'
import type { RingLabView } from '../../src/labs/ring/view-model/view-types.ts'
import { clockwise, presentCircle, ringOf } from '../../src/labs/ring/protocol/store/view.ts'
import { placeOf } from '../../src/labs/ring/protocol/store/shelf.ts'
import { expect, type LabPage, test } from '../support/lab-page.ts'

const viewOf = async (lab: LabPage): Promise<RingLabView> => (await lab.state()).view as unknown as RingLabView

/** A ring of so many servers and tokens each, a moment after its start, with some keys. */
async function open(lab: LabPage, page: Page, servers: number, tokens: number): Promise<void> {
  await lab.open('?lab=ring')
  await page.evaluate(
    ([servers, tokens]) =>
      window.netsplit.open({
        format: 1,
        lab: 'ring',
        title: 'A ring',
        seed: 1,
        servers,
        setup: { config: { tokens } },
        script: [
          { at: '100ms', do: { write: 'alpha = 1', via: 'n1', as: 'a' } },
          { at: '200ms', do: { write: 'beta = 2', via: 'n2', as: 'b' } },
        ],
        until: '60s',
      }),
    [servers, tokens] as const,
  )
  await lab.seek(900)
}

const tableOf = (page: Page) => page.getByRole('table', { name: 'Who stores what' })
const rowOf = (page: Page, name: string) => tableOf(page).getByRole('row', { name })

const TURN = 2 * Math.PI

/** The first owner of a direction from the middle of the circle, by the engine's own lookup. */
function lookup(servers: number, tokens: number): (angle: number) => string {
  const ids = Array.from({ length: servers }, (_, i) => `n${i + 1}`)
  const circle = presentCircle(ringOf(ids, { tokens, hash: 'murmur3' }))
  const place = (angle: number): number => Math.floor((((angle + TURN / 4) / TURN + 1) % 1) * 4294967296)
  return (angle) => clockwise(circle, place(angle), 1, { labVersion: 4 })[0] as string
}

test('what is drawn at a place of the circle is the server that the lookup gives it to', async ({ lab, page }) => {
  await open(lab, page, 6, 8)
  const owner = lookup(6, 8)
  const angles = Array.from({ length: 360 }, (_, i) => ((i + 0.5) / 360) * TURN - TURN / 4)
  const drawn = await page.evaluate((angles) => {
    const band = document.querySelector('.ring-band')?.getBoundingClientRect() ?? new DOMRect()
    const rx = band.width / 2
    const ry = band.height / 2
    return angles.map((angle) => {
      const x = band.x + rx * (1 + Math.cos(angle) * 0.95)
      const y = band.y + ry * (1 + Math.sin(angle) * 0.95)
      const mark = document.elementsFromPoint(x, y).find((element) => element.closest('.ring-band') !== null)
      return mark?.closest<SVGElement>('[data-owner]')?.dataset['owner']
    })
  }, angles)
  // Two pixels to either side of a token, the browser's rounding decides.
  const clear = angles.map((angle) => [-0.014, 0, 0.014].every((off) => owner(angle + off) === owner(angle)))
  expect(clear.filter(Boolean).length).toBeGreaterThan(200)
  expect(angles.filter((angle, i) => clear[i] && drawn[i] !== owner(angle))).toEqual([])

  await open(lab, page, 100, 256)
  await expect(page.locator('.ring-band [data-owner]')).toHaveCount(100)
  await expect(page.locator('[data-server]')).toHaveCount(100)
})

test('an owner crashes, another keeps a hint, and the hint goes home: on the stage and in the panels', async ({
  lab,
  page,
}) => {
  await open(lab, page, 6, 8)
  await lab.inspect('Keys')
  const write = (value: string) => lab.write(value, 'gamma')
  await write('7')
  await lab.advance(400)
  const key = (await viewOf(lab)).keys.find((one) => one.key === 'gamma')
  expect(key?.copies.map(({ server }) => server).toSorted()).toEqual(key?.owners.toSorted())
  expect(key?.place).toBe(placeOf(hashFunctions.murmur3, 'gamma'))
  await expect(page.getByRole('button', { name: 'gamma', exact: true })).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByText('7 (n')).toBeVisible()

  const victim = key?.owners.findLast((id) => id !== 'n1') as string
  await lab.dispatch({ type: 'crash', process: victim })
  await write('8')
  await lab.advance(500)
  const keeper = (await viewOf(lab)).servers.find(({ hints }) => hints.length > 0)?.id as string
  await expect(lab.server(keeper)).toHaveAccessibleName(/keeps 1 hint/)
  await expect(rowOf(page, 'gamma').getByText(`for ${victim}`)).toBeVisible()
  await lab.inspect('Server')
  await page.getByRole('combobox', { name: 'Server', exact: true }).last().selectOption(keeper)
  await expect(page.getByText('Hints that wait: 1')).toBeVisible()

  await lab.dispatch({ type: 'restart', process: victim })
  await lab.until('all replicas agree')
  // The keeper drops its hint when the owner's reply has come and its own disk has the change.
  await lab.advance(100)
  await expect(lab.server(keeper)).toHaveAttribute('data-hints', '0')
  await expect(page.getByText('Hints that wait: 0')).toBeVisible()
})

test('N, R and W change while the run goes on, and the picture says what that buys @release', async ({ lab, page }) => {
  await open(lab, page, 6, 8)
  const card = await lab.inspect('N, R and W')
  await expect(card.getByText(/R \+ W = 4 > 3/).last()).toBeVisible()
  await card.getByRole('button', { name: 'R: one less' }).click()
  await expect(card.getByText(/R \+ W = 3 ≤ 3: .*stale/).last()).toBeVisible()
  await expect(card.locator('[data-in="both"]')).toHaveCount(0)
  expect((await viewOf(lab)).r).toBe(1)
  await expect(card.getByRole('button', { name: 'R: one less' })).toBeDisabled()
})

test('a token is dragged, a server joins and leaves, and cannot leave twice', async ({ lab, page }) => {
  await open(lab, page, 4, 4)
  const before = await viewOf(lab)
  const handle = page.locator('.ring-handle').first()
  const token = Number(await handle.getAttribute('data-token'))
  const box = await handle.locator('path').last().boundingBox()
  const band = await page.locator('.ring-band').boundingBox()
  if (box === null || band === null) throw new Error('the circle is not on the page')
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2)
  await page.mouse.down()
  await page.mouse.move(band.x + band.width / 2 + 3, band.y + band.height - 8, { steps: 5 })
  await expect(page.locator('.ring-middle')).toContainText(/\d of 2keys/)
  await page.mouse.up()
  await expect.poll(async () => (await lab.state()).commands.length).toBe(3)
  await lab.advance(3000)
  await lab.until('all servers know the same ring and every key lies with its owners')
  const moved = await viewOf(lab)
  expect(moved.circle?.digest).not.toBe(before.circle?.digest)
  expect(Object.values(moved.circle?.at ?? {})).not.toContain(token)

  await page.getByRole('button', { name: 'Add a server' }).click()
  await lab.advance(100)
  await expect(lab.server('n5')).toHaveAttribute('data-member', 'joining')
  await expect(page.locator('.ring-coming path').first()).toBeVisible()
  await lab.until('n5 is in the ring')
  await lab.choose('n1', 'Leave the ring')
  await lab.advance(4000)
  await expect(lab.server('n1')).toHaveAttribute('data-member', 'left')
  await lab.menu('n1')
  await expect(page.getByRole('group', { name: 'More', exact: true })).not.toContainText('Leave the ring')
  await page.keyboard.press('Escape')
})

test('the ladder: a replica that is paused falls behind its leader; ranges take no new server @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ring')
  await lab.inspect('Load')
  await page.getByRole('button', { name: '2 Leader' }).click()
  await expect.poll(async () => (await viewOf(lab)).layout).toBe('replicas')
  await lab.dispatch({ type: 'pause', process: 'n3' })
  await lab.dispatch({ type: 'invoke', client: 'c1', operation: { type: 'put', key: 'x', value: '1' } })
  await lab.advance(300)
  await expect(lab.server('n3')).toHaveAccessibleName(/1 key behind/)
  await expect(lab.server('n2')).not.toHaveAccessibleName(/behind/)
  await page.getByRole('button', { name: '3 Ranges' }).click()
  await expect.poll(async () => (await viewOf(lab)).layout).toBe('ranges')
  await expect(page.locator('[data-range]')).toHaveCount((await viewOf(lab)).servers.length)
  await expect(page.getByRole('button', { name: 'Add a server' })).toHaveCount(0)
})

test('a join counts the keys that move, and a server is dragged or moved by its menu', async ({ lab, page }) => {
  await lab.open('?lab=ring&topic=hashing&experiment')
  await lab.until('there are 10 keys')
  await lab.advance(100)
  await expect(lab.server('n1')).toHaveAccessibleName(/^n1 at 92, /)
  await page.getByRole('button', { name: 'Add a server' }).last().click()
  await lab.until('n5 is in the ring and all servers know the same ring')
  await expect(lab.caption).toContainText('n5 has joined. Only apples and mango moved, from n2.')
  await expect(page.getByRole('button', { name: /^key \w+ at \d+, owned by n5/ })).toHaveCount(2)
  await expect(page.getByRole('button', { name: /^key apples at 4, / })).toBeVisible()

  const band = await page.locator('.ring-band').boundingBox()
  const server = await lab.place('n5')
  if (band === null) throw new Error('the ring is not on the page')
  await page.mouse.move(server.x, server.y)
  await page.mouse.down()
  await page.mouse.move(band.x + 8, band.y + band.height * 0.45, { steps: 4 })
  await expect(page.locator('.ring-middle')).toContainText('4 of 10keys would move')
  await expect(page.locator('.ring-key:not([data-faint])').first()).toHaveAttribute('data-key', 'apples')
  await expect.poll(async () => (await lab.place('n5')).x).toBeLessThan(band.x + 20)
  await page.keyboard.press('Escape')
  await page.mouse.up()

  await page.getByRole('button', { name: 'Place the new server' }).click()
  await page.getByLabel('Position', { exact: true }).fill('50')
  await page.getByRole('button', { name: 'Add n6' }).click()
  await lab.until('n6 is in the ring')
  await expect(lab.caption).toContainText('n6 has joined. No key needs a new server.')

  await lab.choose('n6', 'Move to')
  await expect(page.getByLabel('Move n6 from 50 to')).toBeFocused()
  await page.keyboard.type('92')
  await page.keyboard.press('Enter')
  await expect(page.getByText('A server is at 92 already.')).toBeVisible()
  await page.getByLabel('Move n6 from 50 to').fill('80')
  await page.keyboard.press('Enter')
  await expect(lab.server('n6')).toHaveAccessibleName(/^n6 at 80, /)
})

test('the table follows a join, more copies, a typed key and a departure @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&sandbox=market')
  const press = async (name: string, role: 'button' | 'menuitem' = 'button') => {
    await page.locator('.ring-tools').getByRole(role, { name }).click()
    await lab.advance(400)
    await lab.settled()
  }
  const middle = page.locator('.ring-middle')
  const mango = rowOf(page, 'mango').getByRole('cell')
  await press('Add a server')
  await expect(middle).toHaveText(/^2 of 10keys movedmodulo would\s?move\s?8$/)
  await expect(mango).toHaveText(['97', '1kg', 'moved to n5', '', '', ''])
  await page.locator('[data-row="corn"]').click()
  await expect(middle).toContainText('corn hashes to 60')
  await expect(lab.dock.getByRole('textbox', { name: 'Key' })).toHaveValue('corn')
  await press('Copies: one more')
  await expect(mango).toHaveText(['97', '1kg', '1kg', '', '', ''])
  expect(await viewOf(lab)).toMatchObject({ n: 2, r: 2, w: 2 })
  await lab.dock.getByRole('textbox', { name: 'Key' }).fill('tina')
  await expect(middle).toContainText('tina hashes to 5')
  await press('Remove a server')
  await press('Remove n4', 'menuitem')
  await expect(middle).toContainText('4 of 20copies moved')
  await expect(page.locator('[data-client="c1"]')).toHaveAttribute('data-asks', 'n1')

  await page.setViewportSize({ width: 390, height: 664 })
  await lab.settled()
  expect((await page.locator('.ring-band').boundingBox())?.width).toBeGreaterThanOrEqual(260)
  await page.getByRole('button', { name: 'Table', exact: true }).click()
  await expect(page.locator('[data-row]')).toHaveCount(10)
  await page.getByRole('button', { name: 'Ring', exact: true }).click()
  await expect(lab.server('n1')).toBeVisible()
})

test('a cut shows a quorum on one side only, and the copies agree after the heal', async ({ lab, page }) => {
  await lab.open('?lab=ring&sandbox')
  await lab.advance(1)
  await lab.cut('Between Ada and Ben')
  await expect(lab.caption).toContainText(/Only n.’s side can read and write tina/)
  await expect(page.getByRole('button', { name: /^Heal the cut/ })).toHaveCount(1)
  await expect(page.locator('[data-column]').first()).toHaveAttribute('data-column', 'n5')
  await lab.chooseClient('Ben')
  await lab.write('Bergen')
  await lab.advance(200)
  await lab.chooseClient('Ada')
  await lab.read()
  await lab.advance(200)
  await expect(page.locator('[data-says="c2"]')).toContainText(/Saved.*Bergen/)
  await expect(page.locator('[data-says="c1"]')).toContainText(/Timed out.*\d\s.?s/)
  await expect(lab.server('n4')).toHaveAccessibleName(/tina: Rome, old/)
  await expect(lab.server('n2')).toHaveAccessibleName(/hint for n4: Bergen/)
  await lab.tool('heal').click()
  await lab.advance(250)
  await expect(lab.caption).toContainText('All 3 copies agree: tina = Bergen.')
  await expect(page.locator('[data-row="tina"] [data-kind="fresh"]')).toHaveCount(3)
})

test('a stale read shows one key and its copies, until a click on the ring', async ({ lab, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await lab.open('?lab=ring&sandbox=market')
  await lab.dispatch({ type: 'configure', config: { n: 3 } })
  await lab.advance(400)
  await lab.cut('Between Ada and Ben')
  await page.getByRole('button', { name: '3 copies' }).click()
  await lab.write('2kg')
  await expect(page.locator('.ring-quorum')).toBeHidden()
  await lab.advance(200)
  await lab.chooseClient('Ben')
  await lab.read()
  await lab.advance(200)
  await expect(page.locator('.ring-key')).toHaveCount(1)
  await expect(page.locator('.ring-row:not([data-muted])')).toHaveAttribute('data-row', 'mango')
  await expect(page.locator('[data-cards]')).toHaveText(['old: 1kg', 'old: 1kg', /^2kg/, '2 hints'])
  await expect(page.locator('[data-blocked]')).toHaveCount(1)
  await expect(page.locator('[data-cards="n4"]')).toContainText(['2 hints'])
  await expect(page.locator('.ring-picture').getByText(/^[AB]$/)).toHaveCount(0)
  await page.locator('.ring-disc').click({ position: { x: 90, y: 160 } })
  await expect(page.locator('.ring-key')).toHaveCount(10)
})

test('answers say how long they took, and a lost write shows the timestamps @release', async ({ lab, page }) => {
  const ada = page.locator('[data-says="c1"] .ring-speech')
  const picture = page.locator('.ring-picture')
  const after = async (command: object, time = 250) => {
    await lab.dispatch(command)
    await lab.advance(time)
  }
  const ask = (client: string, value?: string) =>
    after({
      type: 'invoke',
      client,
      operation: { key: 'mango', ...(value ? { type: 'put', value } : { type: 'get' }) },
    })
  await lab.open('?lab=ring&sandbox=market')
  await after({ type: 'configure', config: { n: 3, w: 2, r: 2 } }, 500)
  await after({ type: 'clock', process: 'n3', driftPpm: -800_000 }, 1000)
  await expect(lab.server('n3').locator('[data-fault="clock"]')).toBeVisible()
  await ask('c1', '2kg')
  await expect(ada).toContainText(/Saved.*in \d+\sms/)
  await ask('c2', '3kg')
  await expect(picture.locator('.ring-middle')).toContainText(/3kg, t=\d+.*2kg, t=\d+/)
  await ask('c2')
  await expect(picture.locator('[data-cards="n3"]')).toHaveText(/^2kg t=\d+✕ 3kg t=\d+$/)
  await after({ type: 'crash', process: 'n2' })
  await expect(ada).toBeHidden()
  // A label waits until the messages have passed.
  await after({ type: 'invoke', client: 'c1', operation: { type: 'get', key: 'mango' } }, 20)
  await expect(picture.locator('[data-blocked]')).toHaveCount(1)
  await expect(picture.locator('.ring-route')).toHaveText('')
  await lab.advance(200)
  await expect(picture.locator('.ring-route')).toHaveText('n2 is down')
})

test('with one copy, a wall leaves each key on its owner’s side @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&sandbox=market')
  await lab.cut('Between Ada and Ben')
  await lab.advance(10)
  await lab.settled()
  const onBensSide = await page.evaluate(() => {
    const lines = [...document.querySelectorAll<SVGElement>('.cut-wall')].map(
      ({ dataset }) => dataset['line']?.split(' ').map(Number) ?? [],
    )
    const [cx = 0, cy = 0] = lines[0] ?? []
    const angle = (x = 0, y = 0) => Math.atan2(y - cy, x - cx)
    return [...document.querySelectorAll<SVGGElement>('.ring-key')].flatMap((key) => {
      const { e, f } = key.transform.baseVal.getItem(0).matrix
      return lines.filter(([, , x, y]) => angle(x, y) < angle(e, f)).length === 1 ? [key.dataset['key']] : []
    })
  })
  expect(onBensSide).toEqual(['apples', 'aubergine', 'broccoli', 'mango'])
})

test('virtual nodes even out the shares, and siblings are merged as the user chooses @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ring&sandbox')
  await lab.advance(1)
  const size = () => page.locator('.ring-band').evaluate((band) => Math.round(band.getBoundingClientRect().width))
  const plain = await size()
  await page.getByRole('slider', { name: 'Virtual nodes' }).fill('3')
  await expect(page.getByRole('list', { name: 'With 64 virtual nodes each' })).toContainText(/n4: \d+ keys, 20\s%/)
  await expect(page.getByRole('list', { name: 'With one position each' })).toContainText(/n4: \d+ keys, 41\s%/)
  expect(await size()).toBe(plain)
  await expect(page.locator('.ring-middle')).toContainText(/1\. n.2\. n.3\. n./)
  await expect(lab.caption).toContainText('a new run with the same servers')
  await lab.server('n4').hover()
  await expect(page.locator('.ring-middle')).toContainText('n4 has 64 arcs')
  await page.getByRole('button', { name: 'Who stores what' }).press('Enter')
  await expect(rowOf(page, 'tina')).toContainText('Rome')

  await lab.open('?lab=ring&topic=copies&sandbox')
  await lab.advance(1)
  await page.getByRole('switch', { name: 'Keep siblings' }).click()
  await expect.poll(async () => (await viewOf(lab)).lastWrite).toBe(false)
  await lab.chooseClient('Ben')
  await lab.write('Oslo')
  await lab.advance(200)
  await expect(rowOf(page, 'alice').getByText(/(Oslo . Rome|Rome . Oslo), siblings/)).toHaveCount(3)
  await page.getByRole('button', { name: 'Ben: keep Rome' }).click()
  await lab.advance(200)
  await expect(page.locator('[data-row="alice"] [data-kind="fresh"] text')).toHaveText(['Rome', 'Rome', 'Rome'])
})

/** The café, which scenarios keep, with three copies of a drink and W = 1. */
async function openCafe(lab: LabPage, page: Page): Promise<void> {
  await lab.open('?lab=ring')
  const timeouts = { replicaTimeout: '60ms', suspectFor: '150ms', requestTimeout: '140ms', clientTimeout: '190ms' }
  const repairs = { sloppyQuorum: false, readRepair: false, antiEntropyInterval: '0s' }
  await page.evaluate((value) => window.netsplit.open(value), {
    format: 1,
    lab: 'ring',
    title: 'A café',
    seed: 1,
    servers: 3,
    picture: 'copies',
    setup: {
      config: { r: 1, w: 1, tokens: 1, versions: 'lastWrite', ...timeouts, ...repairs },
      network: { latency: '15ms' },
    },
    script: [{ at: '0ms', do: { write: 'drink = latte', via: 'n1' } }],
    until: '60s',
  })
  await lab.seek(100)
}

test('Copies draws the write, a stale read beside it, and the overlap once R is raised', async ({ lab, page }) => {
  await openCafe(lab, page)
  const press = async (name: string | RegExp) => {
    await page.getByRole('button', { name }).first().click()
    await lab.advance(200)
  }
  await lab.choose('n3', 'Cut it off')
  await press('Ada: write drink at n1')
  await press('Cleo: read drink at n3')
  await expect(page.locator('[data-set="written"]')).toHaveAttribute('data-servers', 'n1')
  await expect(page.locator('[data-set="read"]')).toHaveAttribute('data-servers', 'n3')
  await expect(page.locator('[data-overlap]')).toHaveCount(0)
  await expect(lab.server('n3')).toContainText(/latte.*old value/)
  await expect(page.locator('[data-client="c3"]')).toContainText(/Old.*latte/)
  await press(/^Heal$/)
  await page.getByRole('combobox', { name: /^R/ }).selectOption('3')
  await press('Cleo: read drink at n3')
  await expect(page.locator('.ring-settings')).toContainText(/R = 3.*R \+ W = 4/)
  await expect(page.locator('[data-overlap]')).toHaveAttribute('data-overlap', 'n1')
  await expect(page.locator('[data-client="c3"]')).toContainText('Got mocha')
})

test('Shards shares the same requests anew when a boundary moves @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&topic=shards&experiment')
  await lab.until('there are 24 keys')
  // A request joins its pile when the client has the answer.
  await lab.advance(50)
  await expect(page.locator('[data-of="n2"]')).toHaveAttribute('data-load', '18')
  await page.getByRole('slider', { name: 'The first letter of n2' }).press('ArrowRight')
  await expect(page.locator('[data-of="n1"]')).toHaveAttribute('data-load', '5')
  await expect(page.locator('[data-of="n2"]')).toHaveAttribute('data-load', '16')
})

test('a link keeps the picture, and a run without one opens on the ring @release', async ({ lab, page }) => {
  const link = () => page.evaluate(() => window.netsplit.link())
  await open(lab, page, 3, 1)
  const plain = await link()
  await openCafe(lab, page)
  for (const [address, picture] of [
    [await link(), 'copies'],
    [plain, 'ring'],
  ] as const) {
    await page.goto('about:blank')
    await page.goto(address)
    await expect(page.locator('.ring-stage')).toHaveAttribute('data-picture', picture)
  }
})

test('a bad key is refused in words, and a read of an unknown key shows its servers @release', async ({
  lab,
  page,
}) => {
  await open(lab, page, 6, 8)
  await lab.dock.getByRole('textbox', { name: 'Key' }).fill('a b')
  await expect(page.getByRole('alert').filter({ hasText: 'A key is 1 to 24' })).toBeVisible()
  await lab.read('x')
  await lab.advance(400)
  await expect(page.locator('[data-row="x"] [data-kind="missing"]')).toHaveCount(3)
})

test('Copies names a conflict and an unconfirmed write @release', async ({ lab, page }) => {
  await openCafe(lab, page)
  const press = async (name: string | RegExp, ms = 200) => {
    await page.getByRole('button', { name }).first().click()
    await lab.advance(ms)
  }
  await lab.choose('n3', 'Cut it off')
  await press('Ada: write drink at n1')
  await press('Cleo: write drink at n3')
  await expect(lab.caption).toContainText('Cleo’s drink = tea is saved')
  await press(/^Heal$/)
  await expect(lab.caption).toContainText(/n. and n. have mocha.* Anti-entropy is off/)
  await press('Turn on anti-entropy')
  await expect(lab.server('n1')).toContainText('tea')
  await expect(lab.caption).toContainText('Ada was told that drink = mocha was saved, but it is lost.')

  await lab.choose('n3', 'Cut it off')
  await page.locator('[data-sets="W=2"]').click()
  await expect(lab.caption).toContainText('You set W to 2')
  await press('Cleo: write drink at n3', 1000)
  await expect(lab.caption).toContainText('Cleo’s write is not confirmed: 2 owners of drink must answer')
  await expect(lab.server('n3')).toContainText('too few')
  await expect(lab.server('n1')).not.toContainText('old value')
})

test('the lesson on consistent hashing judges a second drag, and labels every virtual node @release', async ({
  lab,
  page,
}) => {
  const heading = page.getByRole('region', { name: 'Lesson' }).getByRole('heading')
  const dragTo = async (position: number) => {
    await lab.settled()
    const band = await page.locator('.ring-band').boundingBox()
    const server = await lab.place('n5')
    if (band === null) throw new Error('the ring is not on the page')
    const angle = ((position + 0.2) / 100) * 2 * Math.PI
    const radius = band.width / 2
    await page.mouse.move(server.x, server.y)
    await page.mouse.down()
    await page.mouse.move(band.x + radius * (1 + Math.sin(angle)), band.y + radius * (1 - Math.cos(angle)), {
      steps: 3,
    })
    await page.mouse.up()
  }
  await lab.open('?scenario=ring/consistent-hashing&step=8')
  await expect(page.locator('.ring-cell[data-kind="fresh"] text')).toHaveText(Array(7).fill('stored'))
  await dragTo(44)
  await expect(heading).toContainText('n5 takes only key 41')
  await dragTo(50)
  await expect(heading).toContainText('Any position from 47 to 52 works')
  await lab.open('?scenario=ring/consistent-hashing&step=12')
  await expect(page.locator('.ring-picture').getByText(/^n\d at \d+$/)).toHaveCount(8)
})

test('Chord passes a lookup along its fingers @release', async ({ lab, page }) => {
  await lab.open('?lab=ring&topic=chord&experiment')
  await page.getByRole('button', { name: 'Look up key 54' }).click()
  await lab.until('the lookup of 54 found n58')
  await expect(page.locator('[data-stage-part="lookup"]')).toContainText(/asks n41.*asks n47.*names n58/)
})

test('the labels of Copies lie over its frames, and siblings show their vectors @release', async ({ lab, page }) => {
  await lab.open('?scenario=ring/try-siblings')
  await lab.until('drink has 2 siblings on n2')
  await lab.advance(40)
  await expect(page.locator('[data-set]').first()).toBeAttached()
  await expect(page.locator('[data-set] ~ .ring-set')).toHaveCount(0)
  await expect(page.locator('[data-stage-part="vectors"]')).toContainText(/both are kept|replaces/)
})

test('a press on a covered hash compares it in both Merkle trees @release', async ({ lab, page }) => {
  await lab.open('?scenario=ring/merkle-trees&step=5')
  await page.getByRole('button', { name: 'Hash 2 on level 1 of n1: covered' }).click()
  await expect(page.getByRole('button', { name: 'Hash 2 on level 1 of n2: differs' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Hash 1 on level 1 of n2: covered' })).toBeVisible()
})
