import { Component } from 'preact'
import type { LogLine } from '../types'
import { clock } from '../time'

/**
 * Line shows a message on one line. An event of the operator stands out, because it explains the others. It is a class,
 * so that lines that stay are not drawn again while others move.
 */
export class Line extends Component<{ line: LogLine }> {
  shouldComponentUpdate(next: { line: LogLine }) {
    return next.line !== this.props.line
  }

  render() {
    const { time, event, service, level, pod, text } = this.props.line
    return (
      <span class={`line ${event ? 'event' : (level ?? '')}`}>
        <time dateTime={time}>{clock(time, 'milli')}</time>
        <span class="level">{event ? '' : level}</span>
        <span class="pod" title={pod}>
          {event && !service ? event : pod}
        </span>
        <span class="text">{text.split('\n', 1)[0]}</span>
      </span>
    )
  }
}
