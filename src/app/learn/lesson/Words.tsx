import { nameIds } from '../../../base/names.ts'
import scenarios from 'virtual:scenarios'
import { lexer, type Token, type Tokens } from 'marked'
import { createElement, Fragment, type ReactNode, useMemo } from 'react'
import { type Glossary, piecesOf } from '../../../features/definition/glossary.ts'
import { forPointer } from '../../frame/caption/CaptionView.tsx'
import { onPlainClick } from '../../frame/catalogue/plain-click.ts'
import { TermNote } from './TermNote.tsx'
import './words.css'
import { FORMER_TITLES } from '../gallery/former-names.ts'
import { withWholeFormulas } from './formulas.ts'

/**
 * Renders Markdown tokens as React elements. HTML in the text stays text, and only web links are kept. The first
 * mention of each glossary term gets a tooltip. With `onOpen`, the title of a built-in scenario in italics opens it.
 */
export function Words({ text, glossary, onOpen }: { text: string; glossary: Glossary; onOpen?: (id: string) => void }) {
  return useMemo(() => {
    const said = new Set<string>()
    return <>{blocks(lexer(forPointer(text)), { glossary, said, onOpen })}</>
  }, [text, glossary, onOpen])
}

interface Reading {
  glossary: Glossary
  /** The terms that were explained already. */
  said: Set<string>
  onOpen: ((id: string) => void) | undefined
}

const blocks = (tokens: readonly Token[], reading: Reading): ReactNode[] =>
  // The order of a text's parts never changes.
  // oxlint-disable-next-line react/no-array-index-key
  tokens.map((token, i) => <Fragment key={i}>{block(token, reading)}</Fragment>)

function block(token: Token, reading: Reading): ReactNode {
  switch (token.type) {
    case 'paragraph':
      return <p>{inline(token.tokens ?? [], reading)}</p>
    case 'heading':
      return <h4>{inline(token.tokens ?? [], reading)}</h4>
    case 'list': {
      const { ordered, items } = token as Tokens.List
      // oxlint-disable-next-line react/no-array-index-key
      const rows = items.map((item, i) => <li key={i}>{blocks(item.tokens, reading)}</li>)
      return ordered ? <ol>{rows}</ol> : <ul>{rows}</ul>
    }
    case 'blockquote':
      return <blockquote>{blocks(token.tokens ?? [], reading)}</blockquote>
    case 'code':
      return (
        <pre>
          <code>{(token as Tokens.Code).text}</code>
        </pre>
      )
    case 'table':
      return table(token as Tokens.Table, reading)
    case 'space':
      return null
    case 'hr':
      return <hr />
    default:
      return inline([token], reading)
  }
}

function table({ header, rows }: Tokens.Table, reading: Reading): ReactNode {
  const row = (cells: readonly Tokens.TableCell[], key: number) => (
    <tr key={key}>
      {cells.map(({ header: isHeader, align, tokens }, i) =>
        createElement(
          isHeader ? 'th' : 'td',
          // oxlint-disable-next-line react/no-array-index-key
          { key: i, style: { textAlign: align ?? 'left' } },
          inline(tokens, reading),
        ),
      )}
    </tr>
  )
  return (
    <table className="words-table">
      <thead>{row(header, 0)}</thead>
      <tbody>{rows.map(row)}</tbody>
    </table>
  )
}

const inline = (tokens: readonly Token[], reading: Reading): ReactNode[] =>
  // oxlint-disable-next-line react/no-array-index-key
  tokens.map((token, i) => <Fragment key={i}>{span(token, reading)}</Fragment>)

function span(token: Token, reading: Reading): ReactNode {
  switch (token.type) {
    case 'strong':
      return <strong>{inline(token.tokens ?? [], reading)}</strong>
    case 'em':
      return titled((token as Tokens.Em).text, reading) ?? <em>{inline(token.tokens ?? [], reading)}</em>
    case 'codespan':
      return <code>{explained((token as Tokens.Codespan).text, reading)}</code>
    case 'br':
      return <br />
    case 'link': {
      const { href } = token as Tokens.Link
      const words = inline(token.tokens ?? [], reading)
      if (!/^https?:\/\//.test(href)) return words
      return (
        <a href={href} target="_blank" rel="noreferrer">
          {words}
        </a>
      )
    }
    case 'text':
      return token.tokens === undefined
        ? explained(nameIds((token as Tokens.Text).text), reading)
        : inline(token.tokens, reading)
    case 'escape':
      return (token as Tokens.Escape).text
    default:
      return token.raw
  }
}

/** The way to a ready-made scenario of this title; null if there is none. */
function titled(text: string, { onOpen }: Reading): ReactNode {
  const name = text.replaceAll(/\s+/g, ' ')
  const found = scenarios.find(({ id, title }) => title === name || FORMER_TITLES[id] === name)
  if (onOpen === undefined || found === undefined) return null
  return (
    <a href={`?scenario=${found.id}`} onClick={onPlainClick(() => onOpen(found.id))}>
      <em>{text}</em>
    </a>
  )
}

function explained(text: string, { glossary, said }: Reading): ReactNode[] {
  // A term may be a formula, or a part of one.
  const whole = withWholeFormulas(text)
  let end = 0
  return piecesOf(glossary, text).map(({ text: { length }, term }, i) => {
    end += length
    const words = whole.slice(end - length, end)
    if (term === null || said.has(term.term)) return words
    said.add(term.term)
    // oxlint-disable-next-line react/no-array-index-key
    return <TermNote key={i} term={term} words={words} />
  })
}
