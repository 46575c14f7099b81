import './why-panel.css'

interface ReasonProps {
  /** The caption or the question that it answers. */
  heading: string | null
  paragraphs: readonly string[]
}

/** The short answer to *Why?*. */
export function Reason({ heading, paragraphs }: ReasonProps) {
  return (
    <div className="why-short" role="group" aria-label="The reason">
      {heading && <h3>{heading}</h3>}
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
    </div>
  )
}
