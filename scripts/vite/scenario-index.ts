import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import type { Plugin } from 'vite'
import type { CoursePlace, Difficulty } from '../../src/files/scenario/course.ts'
import { parseYaml } from './parse-yaml.ts'
import { virtualModule } from './virtual-module.ts'

const KINDS = ['.json', '.yaml', '.yml']
/** Maps a lab's subfolders to entry kinds. */
const FOLDERS = { scenarios: 'scenario', lessons: 'lesson', challenges: 'challenge' }
const IS_YAML = /\/(scenarios|lessons|challenges|exercises)\/[^/]+\.ya?ml$/

/**
 * Provides `virtual:scenarios`: the titles and summaries of all built-in scenarios, lessons and challenges.
 * `virtual:lessons` is the small part of it that every page needs. `virtual:scenario-files` loads their content, and is
 * all that an embed needs. With `labs`, they list only what needs no other lab.
 */
export function scenarioIndex(labs?: readonly string[]): Plugin {
  let root = ''
  return {
    name: 'netsplit:scenario-index',
    configResolved(config) {
      ;({ root } = config)
    },
    ...virtualModule('scenarios|lessons|scenario-files', function (id) {
      const folders = id.endsWith('lessons') ? { lessons: FOLDERS.lessons } : FOLDERS
      const files = contentFiles(root, labs, folders)
      for (const { path } of files) this.addWatchFile(path)
      if (id.endsWith('files')) return `export default new Map([${files.map(loader).join(',\n')}])`
      const topics = new Set(contentFiles(root, labs).map(({ said }) => said.topic))
      return `export default [${files.map((file) => entry(file, topics)).join(',\n')}]`
    }),
    /** Convert YAML at build time, so that opening these files needs no YAML parser. */
    transform: {
      filter: { id: IS_YAML },
      handler: (code, id) => ({ code: `export default ${JSON.stringify(parseYaml(id, code))}`, map: null }),
    },
  }
}

export interface Found {
  id: string
  kind: string
  path: string
  /** The file's metadata. */
  said: Said
}

interface Said {
  lab?: string
  /** Replaces `lab` in a two-lab comparison. */
  sides?: readonly { lab: string }[]
  title: string
  question?: string
  conclusion?: string
  listed?: number
  keywords?: readonly string[]
  about?: string
  topic?: string
  course?: CoursePlace
  beats?: readonly { story?: string; run?: { lab?: string } }[]
  difficulty?: Difficulty
  challenge?: { goal: string | { text?: string }; impossible?: unknown }
}

/** The index entries of all lessons in the repository at `root`. */
export const lessonsIn = (root: string) => allFiles(root, { lessons: FOLDERS.lessons }).map(summaryOf)

/** The scenarios, lessons and challenges that need only these labs, or all of them. */
export const contentFiles = (
  root: string,
  labs?: readonly string[],
  folders: Record<string, string> = FOLDERS,
): Found[] => allFiles(root, folders).filter((file) => labsOf(file).every((lab) => labs?.includes(lab) ?? true))

const allFiles = (root: string, folders: Record<string, string>): Found[] =>
  ['src/labs', 'src/comparisons'].flatMap((labs) => filesIn(join(root, labs), folders))

function filesIn(labs: string, folders: Record<string, string>): Found[] {
  return readdirSync(labs).flatMap((lab) =>
    Object.entries(folders).flatMap(([place, kind]) => {
      const folder = join(labs, lab, place)
      if (!existsSync(folder)) return []
      const names = readdirSync(folder).filter((name) => KINDS.includes(extname(name)))
      const found = names
        .toSorted()
        .map((name) => read(join(folder, name), `${lab}/${basename(name, extname(name))}`, kind))
      return found.toSorted((x, y) => (x.said.course?.order ?? 0) - (y.said.course?.order ?? 0))
    }),
  )
}

const labsOf = ({ id, said: { beats = [] } }: Found): string[] => [
  dirname(id),
  ...beats.flatMap(({ run }) => run?.lab ?? []),
]

const read = (path: string, id: string, kind: string): Found => ({
  id,
  kind,
  path,
  said: parseYaml(path) as Said,
})

export function summaryOf({ id, kind, said }: Found) {
  const { sides = [], lab = sides.map((side) => side.lab).join('+'), title, about = '', topic = '', course } = said
  const { difficulty, challenge, beats } = said
  const story = beats?.[0]?.story?.replace(/.*\//, '')
  const goal = typeof challenge?.goal === 'string' ? challenge.goal : challenge?.goal.text
  return {
    id,
    kind,
    lab,
    title,
    about,
    topic,
    course,
    ...(said.listed !== undefined && { listed: said.listed, question: said.question }),
    story: story && `${dirname(id)}/${story}`,
    difficulty,
    goal,
    ...(challenge?.impossible !== undefined && { impossible: true as const }),
  }
}

/** Keywords are in the search index. An entry keeps only those that tie a lesson to a topic. */
function entry(found: Found, topics: ReadonlySet<string | undefined>): string {
  const { course, ...summary } = summaryOf(found)
  const keywords = course?.keywords?.filter((keyword) => topics.has(keyword))
  return JSON.stringify({ ...summary, course: course && { ...course, keywords } })
}

const loader = ({ id, path }: Found): string => `[${JSON.stringify(id)}, () => import(${JSON.stringify(path)})]`
