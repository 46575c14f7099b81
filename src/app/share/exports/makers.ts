import type { SlideOptions } from '../../../contract/run/slides.ts'
import type { Content } from '../../../files/saved-runs/html-file.ts'
import type { ScenarioFile } from '../../../files/scenario/scenario-schema.ts'
import { fileName } from '../../frame/controls/save.ts'
import type { SlideSubject } from '../slides/subject.ts'
import { videoFormat } from '../video/codecs.ts'
import { makeHtml } from './make-html.ts'
import type { MakeFile } from './use-export.ts'

export interface HtmlSubject {
  /** The words of the file's name. */
  name: readonly string[]
  /** Says what the file holds. */
  says: string
  labs: readonly string[]
  content(): Promise<Content>
}

const sizeOf = ({ size }: Blob): string => `${(size / 1e6).toFixed(1)} MB`
const nameOf = (title: string, extension: string): string =>
  fileName([/[\p{L}\p{N}]/u.test(title) ? title : 'netsplit'], extension)

export const htmlMaker =
  (of: HtmlSubject): MakeFile =>
  async ({ signal }) => {
    const file = await makeHtml(await of.content(), of.labs, signal)
    return { name: fileName(of.name, 'html'), file, says: `, ${sizeOf(file)}. Double-click it to present.` }
  }

export const slidesMaker =
  (of: SlideSubject, options: SlideOptions): MakeFile =>
  async ({ signal, onProgress }) => {
    const { makeSlides } = await import('../slides/make-slides.ts')
    const { file, slides, warning } = await makeSlides(of, { ...options, onProgress }, signal)
    return { name: nameOf(of.title, options.format), file, says: `: ${slides} slides. ${warning}` }
  }

export const videoMaker =
  (played: ScenarioFile): MakeFile =>
  async (watcher) => {
    const format = (await videoFormat()) ?? 'gif'
    const { inHiddenPage } = await import('../slides/hidden-page.ts')
    const { file } = await inHiddenPage({ format, played }, watcher)
    const caution = format === 'mp4' ? '' : ' This browser cannot encode H.264, which PowerPoint and Keynote need.'
    return { name: nameOf(played.title, format), file, says: `, ${sizeOf(file)}.${caution}` }
  }

export const testMaker =
  (title: string, source: () => Promise<string>): MakeFile =>
  async () => ({
    name: nameOf(title, 'spec.ts'),
    file: new Blob([await source()], { type: 'text/plain' }),
    says: '. Run “npx playwright test” in a project that has netsplit and @playwright/test.',
  })
