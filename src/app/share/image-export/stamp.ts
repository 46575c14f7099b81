import { damageText } from '../../../features/run/damage.ts'
import { useSides } from '../../compare/sides/sides-state.ts'
import { useStore } from '../../core/store.ts'
import { damageNow } from '../../frame/stage/damage-now.ts'
import { drawImage, type ExportedImage } from './draw.ts'
import { finished } from './finished.ts'
import './stamp.css'

/** The lost writes, broken properties and wiped disks so far, of the page's run or of both sides. Empty if there are none. */
export function damageOnPage(): string {
  const state = useStore.getState()
  // Each picture of an answer has its own.
  if (document.querySelector('.stills')) return ''
  if (state.mode.type !== 'comparison') return damageText(damageNow(state))
  const texts = (useSides.getState().sides ?? []).flatMap((side) => {
    const text = damageText(damageNow(side))
    return text === '' ? [] : `${side.name}: ${text}`
  })
  return texts.join(' · ')
}

/** Adds the band for bad news at the foot of a picture. */
export const addStamp = (place: Element, textContent = ''): HTMLElement =>
  place.appendChild(
    Object.assign(document.createElement('p'), { className: 'stamp-of-damage', ariaHidden: 'true', textContent }),
  )

/** Draws a panel or a table once it is finished, with the damage below it. */
export async function drawPart(part: Element, title: string): Promise<ExportedImage> {
  await finished(() => part)
  const { left, bottom, width } = part.getBoundingClientRect()
  const damage = damageOnPage()
  const stamp = addStamp(document.body, damage && `This run: ${damage}`)
  stamp.style.cssText = `position:fixed;left:${left}px;top:${bottom}px;width:${width}px`
  return await drawImage(part, title, undefined, stamp).finally(() => stamp.remove())
}
