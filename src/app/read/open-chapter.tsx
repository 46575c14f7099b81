import { createRoot, hydrateRoot } from 'react-dom/client'
import files from 'virtual:chapter-files'
import { onFirstPaint } from '../../ui/later.ts'
import { applyTheme } from '../core/address/address.ts'
import { client } from '../core/time/playback.ts'
import { keepForOffline } from '../frame/offline/register.ts'
import { Reader } from './Reader.tsx'

const WHILE_LOADING =
  import.meta.env.MODE === 'start' ? 'Building this chapter, and playing its figures…' : 'Loading the chapter…'

/** Shows the chapter with this name, in the place of the lab. Its text may already be on the page (`start.ts`). */
export async function openChapter(root: HTMLElement, name: string): Promise<void> {
  client.close()
  applyTheme(new URLSearchParams(location.search).get('theme'), [])
  onFirstPaint()
  root.querySelector('.loading')?.replaceChildren(WHILE_LOADING)
  const chapter = (await files.get(name.toLowerCase())?.())?.default
  if (chapter === undefined) return createRoot(root).render(<Unknown name={name} />)
  document.title = `${chapter.title} · Netsplit`
  const page = <Reader chapter={chapter} onComplete={() => void keepForOffline()} />
  if (root.querySelector('.chapter')) hydrateRoot(root, page)
  else createRoot(root).render(page)
}

const Unknown = ({ name }: { name: string }) => (
  <main className="loading" role="alert">
    <p>
      {files.size === 0
        ? 'This file contains no chapters.'
        : `chapter: there is no chapter called “${name.slice(0, 40)}”; expected one of ${[...files.keys()].join(', ')}.`}
    </p>
    <a href="?course">Go to the lessons</a>
  </main>
)
