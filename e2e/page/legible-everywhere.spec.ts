import { labsOnDisk } from '../../src/cli/loaders.ts'
import { sweptLabs } from '../support/built-in.ts'
import { expect, test } from '../support/lab-page.ts'
import { LEAST_PX, legibilityFindings, MOST_CONTROLS_IN_FREE_PLAY } from '../support/legibility.ts'

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 1280, height: 720 })
})

for (const name of sweptLabs) {
  test(`each topic of ${name} is legible with its fewest and most servers @long`, async ({ lab, page }) => {
    test.slow()
    const { topics = [], defaults } = (await labsOnDisk()[name]?.()) ?? {}
    expect(topics).not.toEqual([])
    const findings: string[] = []
    // Sites decide the number of servers themselves; site-map.spec.ts tries those.
    const sized = topics.filter(({ id }) => id !== 'sites')
    for (const { id } of sized)
      for (const servers of new Set([defaults?.minServers, defaults?.maxServers])) {
        await lab.switchTo(`?lab=${name}&topic=${id}&servers=${servers}&experiment`)
        await expect(page.getByRole('group', { name: 'Things to try' })).toBeAttached()
        const ms = (defaults?.opensAt ?? 0) / 1000 + 500
        await page.evaluate(async (to) => void (await window.netsplit.seek(to)), ms)
        const found = await legibilityFindings(page, LEAST_PX, MOST_CONTROLS_IN_FREE_PLAY)
        findings.push(...found.map((finding) => `topic ${id} with ${servers} servers: ${finding}`))
      }
    expect(findings).toEqual([])
  })
}
