import chapters from 'virtual:chapters'
import { leavePage } from '../../core/pages/leave-page.ts'
import { chapterAddress } from './chapters.ts'

/** Opens the book at its first chapter. */
export async function openBook(): Promise<void> {
  const [first] = chapters
  if (first !== undefined) await leavePage(chapterAddress(first.name))
}
