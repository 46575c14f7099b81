import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js/lib/zip-core-native.js'
import { zipOf } from '../../../base/formats/zip.ts'

/** The files in a PowerPoint package, by path. */
type Parts = Map<string, Uint8Array>

/** Corrects the places where PptxGenJS breaks the file format (ECMA-376), and sets the language of all text. */
export async function repairPptx(file: Uint8Array, lang = 'en-US'): Promise<Uint8Array<ArrayBuffer>> {
  const parts = await partsOf(file)
  for (const path of parts.keys())
    if (/^ppt\/.*\.xml$/.test(path))
      edit(parts, path, (xml) => repairShapes(xml).replaceAll(/ lang="en-US"/g, ` lang="${lang}"`))
  repairNotesMaster(parts)
  edit(parts, TYPES, (xml) =>
    xml.replaceAll(/<Override PartName="\/([^"]*)"[^>]*>/g, (tag, path: string) => (parts.has(path) ? tag : '')),
  )
  return await zipOf(Object.fromEntries(parts))
}

const TYPES = '[Content_Types].xml'

export async function partsOf(file: Uint8Array): Promise<Parts> {
  const parts: Parts = new Map()
  for (const entry of await new ZipReader(new Uint8ArrayReader(file), { useWebWorkers: false }).getEntries())
    if (!entry.directory) parts.set(entry.filename, await entry.getData(new Uint8ArrayWriter()))
  return parts
}

function edit(parts: Parts, path: string, change: (xml: string) => string): void {
  parts.set(path, new TextEncoder().encode(change(new TextDecoder().decode(parts.get(path)))))
}

/** A paragraph has its properties once, before its first run. Each shape has its own id, and a background lists its effects. */
function repairShapes(xml: string): string {
  let id = 0
  return xml
    .replaceAll(/(?<!<a:p>)<a:pPr\b(?:[^>]*\/>|.*?<\/a:pPr>)/gs, '')
    .replaceAll(/<p:cNvPr id="\d+"/g, () => `<p:cNvPr id="${++id}"`)
    .replaceAll('</a:solidFill></p:bgPr>', '</a:solidFill><a:effectLst/></p:bgPr>')
}

/** The notes master is listed before the slides, and has a theme of its own. */
function repairNotesMaster(parts: Parts): void {
  const second = (xml: string) => xml.replace('theme1.xml', 'theme2.xml')
  edit(parts, 'ppt/presentation.xml', (xml) =>
    xml.replace(/(<p:sldIdLst>.*<\/p:sldIdLst>)(<p:notesMasterIdLst>.*<\/p:notesMasterIdLst>)/, '$2$1'),
  )
  parts.set('ppt/theme/theme2.xml', parts.get('ppt/theme/theme1.xml') as Uint8Array)
  edit(parts, 'ppt/notesMasters/_rels/notesMaster1.xml.rels', second)
  edit(parts, TYPES, (xml) => xml.replace(/<Override [^>]*theme1\.xml[^>]*>/, (tag) => tag + second(tag)))
}
