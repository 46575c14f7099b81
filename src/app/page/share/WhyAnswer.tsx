import { useState } from 'react'
import { fileName, save } from '../../frame/controls/save.ts'
import { WhyPanel } from '../../inspect/why/WhyPanel.tsx'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

/** The answer to *Why?*, with buttons that save its diagram. */
export function WhyAnswer() {
  return <WhyPanel tools={<SaveButtons />} />
}

function SaveButtons() {
  const [problem, setProblem] = useState('')
  const draw = async (format: 'svg' | 'png', figure: Element | null) => {
    if (figure === null) return
    const title = figure.getAttribute('aria-label') ?? 'Why'
    const [{ drawPart }, { fileOf }] = await Promise.all([
      import('../../share/image-export/stamp.ts'),
      import('../../share/image-export/png.ts'),
    ])
    const file = await fileOf(drawPart(figure, title), format)
    setProblem(typeof file === 'string' ? file : '')
    if (typeof file !== 'string') save(fileName([title], format), file)
  }
  return (
    <>
      {(['png', 'svg'] as const).map((format) => (
        <QuietButton key={format} onClick={({ currentTarget }) => void draw(format, currentTarget.closest('figure'))}>
          Save {format.toUpperCase()}
        </QuietButton>
      ))}
      <span role="status">{problem}</span>
    </>
  )
}
