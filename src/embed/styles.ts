/**
 * Outside a deck, a narrow lab needs more height than 16 / 10 gives. A spacer supplies it, because unlike `min-height`
 * it yields to the page's `height` and `aspect-ratio`.
 */
const IN_A_COLUMN = ':not([size="slide"], [size="projector"], [clicker], [style*="height"], [data-netsplit-sized])'

/** These tools' slides are low, so text of 20 px needs all of one. */
const FILLS_SLIDE = ':is([data-netsplit-deck="marp"], [data-netsplit-deck="slidev"])[data-netsplit-alone]:not([style])'

/** The clicker's keys do not scroll, so the lab must fit the window, within the body's default margins. */
const ALONE_ON_PAGE = '[data-netsplit-deck=""]:not([style])'

/** Whether a stylesheet has overruled the spacer. The width then follows the height, at 16 / 10. */
export function isSizedByPage(lab: HTMLElement): boolean {
  const height = lab.clientHeight
  const spacer = Number.parseFloat(getComputedStyle(lab, '::before').paddingTop)
  return height > 0 && spacer > 0 && Math.abs(height - spacer) > 1
}

let sheet: CSSStyleSheet | null = null

/** A constructed stylesheet, which the host's Content Security Policy does not block. */
export function styles(): CSSStyleSheet {
  if (sheet !== null) return sheet
  sheet = new CSSStyleSheet()
  sheet.replaceSync(`
    :host { display: block; position: relative; box-sizing: border-box; aspect-ratio: 16 / 10; max-width: 100%; min-width: min(320px, 100%); min-height: 240px; overflow: hidden; }
    :host([data-netsplit-deck="reveal"]) { width: 100%; }
    :host([data-netsplit-deck="reveal"]:not([style])) { max-height: calc(var(--slide-height) - 100px); }
    :host([data-netsplit-deck="slidev"]) { width: 100%; aspect-ratio: 2; }
    :host([data-netsplit-deck="marp"]) { width: 100%; aspect-ratio: 9 / 4; }
    :host(${FILLS_SLIDE}) { position: absolute; inset: 0; height: 100%; }
    :host(${FILLS_SLIDE}) iframe { width: calc(100% / var(--zoom, 1)); height: calc(100% / var(--zoom, 1)); scale: var(--zoom, 1); transform-origin: 0 0; }
    :host(${IN_A_COLUMN}) { aspect-ratio: auto; }
    :host(${IN_A_COLUMN})::before { content: ""; display: block; padding-top: max(62.5%, clamp(600px, 720px + 3 * (640px - 100%), 720px)); }
    :host(${ALONE_ON_PAGE}) { max-height: calc(100vh - 16px); margin-inline: auto; }
    :host([hidden]) { display: none; }
    iframe { position: absolute; inset: 0; width: 100%; height: 100%; border: 0; color-scheme: auto; }
    iframe[popover] { position: fixed; width: var(--width); height: var(--height); padding: 0; opacity: 0; pointer-events: none; }
    div { position: absolute; inset: 0; display: grid; place-content: center; justify-items: center; gap: 0.8em; padding: 1.5em; background: Canvas; color: CanvasText; font: clamp(15px, 1em, 26px) / 1.4 system-ui, sans-serif; text-align: center; overflow-wrap: anywhere; }
    button { font: inherit; }
  `)
  return sheet
}
