import { cp, readdir, readFile, rm, stat } from 'node:fs/promises'
import { join, resolve, sep } from 'node:path'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { readFileLink } from '../../files/saved-runs/file-link.ts'
import { hashString } from '../../base/hash.ts'
import { type AssignmentFile, hasPractice, protectionOf } from '../../assignments/assignment.ts'
import type { CourseFile } from '../../assignments/course/course-file.ts'
import { writeCourseLink } from '../../assignments/course/course-link.ts'
import { assignmentsOf } from '../../assignments/course/course-secrets.ts'
import { SECRET_FORMAT } from '../../assignments/secret.ts'
import { listOf, plural } from '../../kit/text.ts'
import { BadInput } from '../bad-input.ts'
import { makeFolder, nameOf, writeOutput } from '../files.ts'
import { courseAt, type CourseOnDisk } from '../grade/course-on-disk.ts'
import { home } from '../home.ts'
import { expectBuiltPage } from '../page-server.ts'
import { complain, print } from '../print.ts'
import { addSecrets } from './add-secrets.ts'

/** The page looks for this tag. Its content is the course's link, which has only letters, digits and `=._-`. */
const TAG = '<meta name="netsplit-course"'

/** The page as one file, which would open without the course. */
const SINGLE_FILE = 'netsplit.html'

/** `site COURSE --out FOLDER`: a copy of the page that opens on the course. */
export async function siteCommand(given: readonly string[], { out }: { out?: string }): Promise<number> {
  const [path] = given
  if (path === undefined || given.length > 1)
    throw new BadInput(`site: expected one COURSE file, found ${given.length}`)
  const course = await courseAt(path)
  const { texts, warnings = [], notes = [] } = course
  for (const warning of warnings) complain(`warning: ${warning}`)
  for (const note of notes) complain(`note: ${note}`)
  if (out === undefined) throw new BadInput('site: expected --out FOLDER, the folder to write the site into')
  const own = [...texts.keys()].map((one) => resolve(one)).find((one) => one.startsWith(resolve(out) + sep))
  if (own !== undefined)
    throw new BadInput(`--out: expected a folder without your own files, found “${own}”, which would be published`)
  expectBuiltPage()
  const published = await assignmentsIn(await earlierPage(out))
  expectProtection(path, course.file, published)
  const file = await handOut(path, course, published)
  await writeSite(out, file.title, writeCourseLink(file))
  const items = file.weeks.flatMap((week) => week.items).length
  print(
    `Wrote ${plural(file.weeks.length, 'week')} with ${plural(items, 'item')} to ${out}, without speaker notes, secrets or model answers.`,
    `The site has ${await sizeOf(out)}, with every lab and lesson. A visit fetches only what it uses.`,
    'Upload the folder to any static web server. It does not open from disk.',
  )
  return 0
}

/**
 * Questions of an earlier format have no secret, so they are published only again, for students who may have begun them.
 * A new secret would replace their questions, and the teacher's file could no longer mark their hand-ins.
 */
function expectProtection(path: string, course: CourseFile, published: readonly AssignmentFile[]): void {
  for (const file of assignmentsOf(course)) {
    const { title, format } = file
    if (protectionOf(file) === 'student-copy')
      complain(`note: “${title}” is the students’ copy. You need the teacher’s copy to mark its questions`)
    if (protectionOf(file) !== 'earlier-format') continue
    const leak = 'a student can get its answers by marking their own hand-in'
    if (!published.some((one) => one.title === title && one.format === format && hasPractice(one)))
      throw new BadInput(
        `${nameOf(path)}: expected format: ${SECRET_FORMAT} in the assignment “${title}”, found format ${format}, in which ${leak}. If students have begun its questions, give the folder of their site as --out`,
      )
    complain(`warning: “${title}” keeps the format ${format} of the earlier site, in which ${leak}`)
  }
}

/** Writes a secret into the teacher's files for each assignment that needs one. Returns the course with those secrets. */
async function handOut(path: string, course: CourseOnDisk, published: readonly AssignmentFile[]): Promise<CourseFile> {
  const titles = assignmentsOf(course.file)
    .filter((file) => protectionOf(file) === 'no-secret-yet')
    .map(({ title }) => title)
  if (titles.length === 0) return course.file
  const lost = titles.find((title) => published.some((one) => one.title === title && one.secretHash !== undefined))
  if (lost !== undefined)
    throw new BadInput(
      `${nameOf(path)}: expected the secret with which “${lost}” was written to --out, found none. Use the file that has it. A new secret draws other questions: for that, give an empty --out`,
    )
  const changed = addSecrets(titles, course.texts)
  const { file } = await courseAt(path, new Map([...course.texts, ...changed]))
  // No site may exist whose secret is not on disk.
  for (const [name, text] of changed)
    await writeOutput(name, 'site must keep a new secret', encodeLike(await readFile(name), text))
  print(
    `Added a secret for ${plural(titles.length, 'assignment')} to ${listOf([...changed.keys()])}.`,
    'Marking needs it, and so does the next version of this site. Keep a backup, and do not publish it.',
  )
  return file
}

/** Encodes a file's new text as its old `bytes` were, with their byte order mark. */
function encodeLike(bytes: Uint8Array, text: string): Uint8Array {
  const encoding = getBOMEncoding(bytes)
  if (encoding === null) return Buffer.from(text)
  const marked = Buffer.from(`\uFEFF${text}`, encoding === 'utf-8' ? 'utf8' : 'utf16le')
  return encoding === 'utf-16be' ? marked.swap16() : marked
}

/** The assignments that a site's page publishes. */
async function assignmentsIn(page: string): Promise<AssignmentFile[]> {
  const [, link = ''] = new RegExp(`${TAG} content="([^"]*)"`).exec(page) ?? []
  const read = await readFileLink('course', link, Infinity)
  return read.ok ? assignmentsOf(read.value as CourseFile) : []
}

/**
 * The page of an earlier site in this folder, or an empty text. The folder will be published, so it must not be one with
 * the teacher's own files. Hidden ones, such as `.git`, may stay.
 */
async function earlierPage(out: string): Promise<string> {
  await makeFolder(out, '--out')
  const page = await readFile(join(out, 'index.html'), 'utf8').catch(() => '')
  const other = (await readdir(out)).find((name) => !name.startsWith('.'))
  if (other !== undefined && !page.includes(TAG))
    throw new BadInput(`--out: expected an empty folder or an earlier site, found “${other}” in “${out}”`)
  return page
}

async function writeSite(out: string, title: string, link: string): Promise<void> {
  const built = (name: string) => readFile(join(home.page, name), 'utf8')
  const name = (title || 'Netsplit').replaceAll(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`)
  const page = (await built('index.html')).replace(
    /<title>.*<\/title>/,
    () => `<title>${name}</title>\n    ${TAG} content="${link}" />`,
  )
  // The tag is written first, so that a folder from an interrupted run counts as an earlier site.
  await writeOutput(join(out, 'index.html'), '--out', page)
  const filter = (path: string) =>
    !path.endsWith('.map') && !['index.html', SINGLE_FILE].some((one) => path === join(home.page, one))
  await rm(join(out, SINGLE_FILE), { force: true })
  await cp(home.page, out, { recursive: true, filter }).catch((error: NodeJS.ErrnoException) => {
    throw new BadInput(`--out: “${out}” cannot be written (${error.code})`)
  })
  // A new version makes browsers replace their offline copy.
  const worker = (await built('sw.js')).replace('VERSION="', `VERSION="${hashString(link) >>> 0}-`)
  await writeOutput(join(out, 'sw.js'), '--out', worker)
}

async function sizeOf(folder: string): Promise<string> {
  const names = (await readdir(folder, { recursive: true })).filter((name) => !name.startsWith('.'))
  const files = (await Promise.all(names.map((name) => stat(join(folder, name))))).filter((one) => one.isFile())
  return `${plural(files.length, 'file')} and ${Math.ceil(files.reduce((sum, { size }) => sum + size, 0) / 1e6)} MB`
}
