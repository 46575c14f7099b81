import { getOrInsert } from '../../../../base/collections/maps.ts'
import { slidesProblem } from '../../../../features/run/slides.ts'
import { fileName } from '../../../frame/controls/save.ts'
import type { DeckChoices } from '../../../share/exports/DeckFields.tsx'
import type { MakeFile } from '../../../share/exports/use-export.ts'
import type { Shape, Typesetter } from '../../../share/slides/layout.ts'
import { notesText } from '../../../share/slides/notes.ts'
import { type DrawnPage, drawPages, type Source } from './draw-pages.tsx'
import { marpOf, quartoOf } from './markdown.ts'
import { pagesOf } from './pages.ts'

export type LectureFormat = 'pdf' | 'pptx' | 'zip'

interface Job extends Source, DeckChoices {
  format: LectureFormat
}

/** Makes the file of a lecture. Rejects with a sentence for the user. */
export async function makeLecture(job: Job, { signal, onProgress }: Parameters<MakeFile>[0]): ReturnType<MakeFile> {
  const { chapter, format, url, notes } = job
  const problem = slidesProblem({ format: 'pdf', url })
  if (problem !== null) throw new Error(problem)
  const all = pagesOf(chapter).map((page) => (notes ? page : { ...page, notes: '' }))
  let done = 0
  const { drawn, set, colors } = await drawPages(job, all, () => {
    signal.throwIfAborted()
    onProgress(++done, all.length + 1)
  })
  const made = { name: fileName([chapter.name, 'lecture'], format), says: `: ${all.length} slides.` }
  if (format === 'zip') return { ...made, file: await zipped(job, drawn) }
  const write =
    format === 'pdf'
      ? (await import('../../../share/slides/pdf.ts')).writePdf
      : (await import('../../../share/slides/pptx.ts')).writePptx
  const pages = drawn.map((page, i) => ({ shapes: withPicture(page, i, url, set), notes: notesText(page.notes) }))
  return { ...made, file: await write({ title: chapter.title, colors, pages }) }
}

/** Adds the figure, its link and the page's number. */
function withPicture({ shapes, still, picture }: DrawnPage, index: number, url: string, set: Typesetter): Shape[] {
  const foot = { y: 684, h: 24 }
  const look = { size: 18, color: 'dim', align: 'right', isMiddle: true } as const
  const number = set.fit([[{ text: `${index + 1}` }]], { ...foot, x: 1196, w: 60 }, { ...look, role: 'number' })
  if (!still || !picture) return [...shapes, number]
  const image = { type: 'picture', ...still, alt: picture.alt } as const
  if (url === '') return [...shapes, image, number]
  const link = url + picture.address
  const words = set.fit([[{ text: 'Open the live figure', link }]], { ...foot, x: 990, w: 200 }, look)
  return [...shapes, { ...image, link }, words, number]
}

async function zipped({ chapter: { name, title }, url }: Job, drawn: readonly DrawnPage[]): Promise<Blob> {
  const { zipOf } = await import('../../../../base/formats/zip.ts')
  const paths = new Map<string, string>()
  const pages = drawn.map((page, i) => {
    if (page.still === undefined) return page
    const path = getOrInsert(paths, page.still.png, () => `pictures/slide-${i + 1}.png`)
    return { ...page, image: { path, height: page.still.h } }
  })
  const bytesOf = (png: string) => Uint8Array.from(atob(png.slice(png.indexOf(',') + 1)), (one) => one.charCodeAt(0))
  const files = new Map([
    [`${name}.md`, new TextEncoder().encode(marpOf({ title, url, pages }))],
    [`${name}.qmd`, new TextEncoder().encode(quartoOf({ title, url, pages }))],
    ...[...paths].map(([png, path]) => [path, bytesOf(png)] as const),
  ])
  return new Blob([await zipOf(Object.fromEntries(files))], { type: 'application/zip' })
}
