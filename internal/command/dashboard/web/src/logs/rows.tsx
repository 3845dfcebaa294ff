import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { LogLine } from '../types'
import { px, useSize } from '../size'
import { Line } from './line'
import { shift, visible } from './list'
import type { Source } from './source'

const rowHeight = 20

interface Props {
  source: Source
  /** at is the moment to show first; empty for the end. */
  at: string
  chosen?: LogLine
  choose: (line?: LogLine) => void
}

/** Rows shows only the lines that can be seen. Arrow keys choose one. */
export function Rows({ source, at, chosen, choose }: Props) {
  const { lines } = source
  const { element, height } = useSize<HTMLDivElement>()
  const [top, setTop] = useState(0)
  const atEnd = useRef(true)
  const shown = useRef<LogLine[]>([])

  // The view stays at its lines when others are added above them. It follows new ones at the end until one is chosen.
  useLayoutEffect(() => {
    const box = element.current!
    const moved = shift(shown.current, lines)
    shown.current = lines
    if (moved === undefined) atEnd.current = !at
    if (atEnd.current && !chosen) box.scrollTop = lines.length * rowHeight
    else if (moved !== undefined) box.scrollTop += moved * rowHeight
    else {
      const index = lines.findIndex((line) => Date.parse(line.time) >= Date.parse(at))
      box.scrollTop = (index < 0 ? lines.length : index) * rowHeight - box.clientHeight / 2
    }
  }, [lines, at])

  const onScroll = () => {
    const box = element.current!
    setTop(box.scrollTop)
    atEnd.current = box.scrollTop + box.clientHeight >= box.scrollHeight - rowHeight
    if (box.scrollTop < 20 * rowHeight) source.older()
    if (box.scrollTop + box.clientHeight > box.scrollHeight - 20 * rowHeight) source.newer()
  }
  useEffect(onScroll, [lines])

  const index = chosen ? lines.indexOf(chosen) : -1
  const onKeyDown = (event: KeyboardEvent) => {
    const page = Math.floor(height / rowHeight)
    const steps: Record<string, number> = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page }
    const step = steps[event.key]
    if (event.key === 'Escape') choose(undefined)
    if (!step) return
    event.preventDefault()
    const next = Math.max(0, Math.min(lines.length - 1, index < 0 ? lines.length - 1 : index + step))
    choose(lines[next])
    const box = element.current!
    if (next * rowHeight < box.scrollTop) box.scrollTop = next * rowHeight
    if ((next + 1) * rowHeight > box.scrollTop + box.clientHeight) box.scrollTop = (next + 1) * rowHeight - height
  }

  const [start, end] = visible(top, height, rowHeight, lines.length)
  return (
    <div
      class="rows lines"
      ref={element}
      onScroll={onScroll}
      onKeyDown={onKeyDown}
      tabIndex={0}
      role="listbox"
      aria-label="Log lines"
      aria-activedescendant={index >= 0 ? `line-${index}` : undefined}
    >
      <div style={{ height: px(lines.length * rowHeight) }} role="presentation">
        {lines.slice(start, end).map((line, i) => (
          <div
            key={start + i}
            id={`line-${start + i}`}
            role="option"
            aria-selected={line === chosen}
            aria-posinset={start + i + 1}
            aria-setsize={lines.length}
            style={{ top: px((start + i) * rowHeight) }}
            onClick={() => choose(line === chosen ? undefined : line)}
          >
            <Line line={line} />
          </div>
        ))}
      </div>
    </div>
  )
}
