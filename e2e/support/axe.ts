import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from '@playwright/test'

/**
 * Runs axe in the page itself. The default mode opens a second page for each check, which only cross-origin frames need.
 * Transitions are switched off first, so that no colour is judged while it fades.
 */
export function axeOf(page: Page): AxeBuilder {
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  const analyze = axe.analyze.bind(axe)
  axe.analyze = async () => {
    await page.evaluate(stopTransitions)
    const results = await analyze()
    return { ...results, violations: results.violations.flatMap(withoutDrawnText) }
  }
  return axe
}

type Violation = Awaited<ReturnType<AxeBuilder['analyze']>>['violations'][number]

/** Axe takes all that is drawn on a figure for its label, such as a server's timer. The guide lists this exception. */
function withoutDrawnText(violation: Violation): Violation[] {
  if (violation.id !== 'label-content-name-mismatch') return [violation]
  const nodes = violation.nodes.filter(({ html }) => !html.startsWith('<g '))
  return nodes.length > 0 ? [{ ...violation, nodes }] : []
}

function stopTransitions(): void {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync('* { transition: none !important }')
  document.adoptedStyleSheets.push(sheet)
}
