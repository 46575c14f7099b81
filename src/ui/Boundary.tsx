import { Component, type ReactNode } from 'react'
import './boundary.css'

export interface BoundaryProps {
  /** The wrapped part's name, capitalised to start a sentence: `The stage`. */
  name: string
  /** Rendering is retried when this value changes. */
  retry?: unknown
  /** Closes the wrapped part, if it is an overlay. */
  onClose?: (() => void) | undefined
  children: ReactNode
}

/** An error boundary. Shows a message in place of a failed part and keeps the rest of the page running. */
export class Boundary extends Component<BoundaryProps, { why: string | null }> {
  override state = { why: null }

  static getDerivedStateFromError(error: unknown): { why: string } {
    return { why: error instanceof Error ? error.message : String(error) }
  }

  override componentDidUpdate({ retry }: BoundaryProps): void {
    if (this.state.why !== null && retry !== this.props.retry) this.again()
  }

  again = (): void => this.setState({ why: null })

  override render(): ReactNode {
    const { name, onClose, children } = this.props
    const { why } = this.state
    if (why === null) return children
    return (
      <div className="row broken" role="alert" data-over={onClose && ''}>
        <p>
          {name} could not be drawn; the run goes on. The error was: {why}
        </p>
        <button type="button" className="button small" onClick={this.again}>
          Try again
        </button>
        {onClose && (
          <button type="button" className="button small" onClick={onClose}>
            Close
          </button>
        )}
      </div>
    )
  }
}
