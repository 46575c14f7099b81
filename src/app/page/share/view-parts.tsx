import { type ReactNode, useState } from 'react'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { LinkField } from '../../frame/controls/LinkField.tsx'
import { save } from '../../frame/controls/save.ts'
import { drawImage } from '../../share/image-export/draw.ts'
import { escaped } from '../../share/image-export/markup.ts'
import { fileOf } from '../../share/image-export/png.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import '../../share/sharing/share-dialog.css'

export const KINDS = [
  { value: 'page', label: 'Page' },
  { value: 'present', label: 'Presentation' },
  { value: 'embed', label: 'Embed code' },
] as const

export type Kind = (typeof KINDS)[number]['value']

export const embedCode = (address: string, title: string): string =>
  `<iframe src="${escaped(address)}" title="${escaped(title)}" width="960" height="540" style="border:0;max-width:100%" loading="lazy"></iframe>`

/** The address of a view that replaces the stage, as a page, a presentation or an embed. */
export function ViewLink(props: { title: string; says: string; query?: string; hash?: string }) {
  const { title, says, query = '', hash = '' } = props
  const [kind, setKind] = useState<Kind>('page')
  const search = [kind === 'page' ? '' : kind, query].filter(Boolean).join('&')
  const address = `${location.origin}${location.pathname}${search && `?${search}`}${hash}`
  return (
    <section>
      <Segments label="Opens as" options={KINDS} value={kind} onChange={(one) => setKind(one)} />
      <LinkField
        key={kind}
        label={kind === 'embed' ? 'Embed code' : 'Link'}
        address={kind === 'embed' ? embedCode(address, title) : address}
        fingerprint={null}
        says={says}
      />
    </section>
  )
}

interface ViewPictureProps {
  title: string
  selector: string
  nameOf(format: 'svg' | 'png'): string
  children: ReactNode
}

export function ViewPicture({ title, selector, nameOf, children }: ViewPictureProps) {
  const [problem, setProblem] = useState('')
  const draw = async (format: 'svg' | 'png') => {
    const view = document.querySelector(selector) as Element
    for (const moving of view.getAnimations({ subtree: true }))
      if (moving.effect?.getComputedTiming().endTime !== Infinity) moving.finish()
    const name = nameOf(format)
    const file = await fileOf(drawImage(view, title), format)
    if (typeof file === 'string') setProblem(file)
    else save(name, file)
  }
  return (
    <section>
      <h3>Picture</h3>
      <footer>
        {(['svg', 'png'] as const).map((format) => (
          <Button key={format} onClick={() => void draw(format)}>
            {format.toUpperCase()}
          </Button>
        ))}
        {children}
      </footer>
      {problem !== '' && <p role="alert">{problem}</p>}
    </section>
  )
}
