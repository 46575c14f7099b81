import { useStore } from '../../core/store.ts'
import { kindOf } from '../../core/open/file-kind.ts'
import { openAssignments, useTeacherTab } from '../../core/pages/open-assignments.ts'

/** Opens files and folders that belong to a course or an assignment. Returns false if they are something else. */
export async function openDropped(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<boolean> {
  const tab = useStore.getState().dialog === 'teacher' ? useTeacherTab.getState().tab : null
  const kinds = await Promise.all(files.slice(0, LOOKED_AT).map(kindOf))
  const isClass = folders.length > 0 || kinds.includes('class')
  const [file] = files
  // Under Mark, a course file supplies the assignment, unless it comes with the files that it names.
  const isForMarking = tab === 'mark' && kinds.every((kind) => kind === 'course' || kind === 'class')
  const course = isForMarking ? undefined : files[kinds.indexOf('course')]
  if (course === undefined ? tab === 'course' && !isClass : tab !== null) {
    openAssignments('course')
    await (await import('../course/draft.ts')).addFiles(files)
  } else if (course !== undefined)
    await (await import('../../learn/own-course/open-course.ts')).openFromFiles(
      course,
      files.filter((one) => one !== course),
    )
  else if (tab === 'mark' || isClass || (tab === 'set' && files.some(({ name }) => /\.m?js$/i.test(name)))) {
    openAssignments('mark')
    const loose = files.filter(({ name }) => !folders.some((folder) => folder.name === name))
    await (await import('./mark/add-files.ts')).markFiles(loose, folders)
  } else if (tab === 'set') await (await import('./set/draft.ts')).addFiles(files)
  else if (file !== undefined && files.length === 1 && kinds[0] === 'assignment')
    await (await import('../../learn/assignment/work.ts')).openFromFile(file)
  else return false
  return true
}

/** A course may come with a hundred files. */
const LOOKED_AT = 101
