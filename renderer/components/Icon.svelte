<script lang="ts">
  type Name =
    | 'notes'
    | 'note'
    | 'cluster'
    | 'settings'
    | 'plus'
    | 'trash'
    | 'close'
    | 'copy'
    | 'import'
    | 'export'
    | 'print'
    | 'image'
    | 'table'
    | 'list'
    | 'laptop'
    | 'warning'
    | 'check'
    | 'info'
    | 'dot'
    | 'back'
    | 'turn'
    | 'search'
    | 'more'
    | 'moon'
    | 'sun'
    | 'pen'
    | 'pin'
    | 'tag'
    | 'link'
    | 'invite'
    | 'network'
    | 'box'
    | 'history'
    | 'follow'
    | 'play'
    | 'pause'
    | 'next'
    | 'previous'
    | 'again'
    | 'power'
    | 'cut'
    | 'wait'
    | 'flask';
  let { name, size = 18 }: { name: Name; size?: number } = $props();

  const paths: { readonly [N in Name]: string } = {
    notes:
      'M5 3.5h10a1.5 1.5 0 0 1 1.5 1.5v7.5l-4 4H5A1.5 1.5 0 0 1 3.5 15V5A1.5 1.5 0 0 1 5 3.5zM6.5 7.5h7M6.5 10.5h5M12.5 16v-3.5H16',
    note: 'M5.5 3.5h6L15 7v9.5H5.5zM11.2 3.7v3.6h3.6',
    cluster:
      'M10 2.9a2.1 2.1 0 1 1 0 4.2a2.1 2.1 0 1 1 0-4.2M4.9 11.9a2.1 2.1 0 1 1 0 4.2a2.1 2.1 0 1 1 0-4.2M15.1 11.9a2.1 2.1 0 1 1 0 4.2a2.1 2.1 0 1 1 0-4.2',
    settings:
      'M3 6.2h6.3M13.3 6.2H17M3 13.8h3.7M10.7 13.8H17M11.3 4.2a2 2 0 1 1 0 4a2 2 0 0 1 0-4M8.7 11.8a2 2 0 1 1 0 4a2 2 0 0 1 0-4',
    plus: 'M10 4.5v11M4.5 10h11',
    trash: 'M4 6h12M8 6V4.2h4V6M5.6 6l.7 9.8h7.4L14.4 6M8.6 9v4M11.4 9v4',
    close: 'M5.5 5.5l9 9M14.5 5.5l-9 9',
    image: 'M3.5 4.5h13v11h-13zM3.5 13l4-4 6.5 6.5M13 8h.1',
    table: 'M3.5 4.5h13v11h-13zM3.5 8.5h13M9 4.5v11',
    copy: 'M7.5 7.5h8v8h-8zM12.5 7.5v-3h-8v8h3',
    import: 'M10 12.5V4M6.6 7.2L10 3.8l3.4 3.4M4 13.5V16h12v-2.5',
    export: 'M10 3.5V12M6.6 8.8l3.4 3.4 3.4-3.4M4 13.5V16h12v-2.5',
    print: 'M6.5 7.5v-4h7v4M6.5 14h-3V7.5h13V14h-3M6.5 11.5h7v5h-7z',
    list: 'M8 5.5h8.5M8 10h8.5M8 14.5h8.5M4 5.5h.01M4 10h.01M4 14.5h.01',
    laptop: 'M5.2 4.5h9.6a.8.8 0 0 1 .8.8v7.2H4.4V5.3a.8.8 0 0 1 .8-.8M2.8 15.5h14.4l-1.6-3M2.8 15.5l1.6-3',
    warning: 'M10 3.5l7 12.5H3zM10 8.2v3.6M10 13.6v.4',
    check: 'M4.5 10.5l3.6 3.6L15.5 6.2',
    info: 'M10 2.8a7.2 7.2 0 1 1 0 14.4a7.2 7.2 0 1 1 0-14.4M10 9.2v4.6M10 6.2v.4',
    dot: 'M10 8.6a1.4 1.4 0 1 1 0 2.8a1.4 1.4 0 1 1 0-2.8',
    back: 'M11.5 4.5L6 10l5.5 5.5',
    turn: 'M8 5.5l4.5 4.5L8 14.5',
    search: 'M9 3.8a5.2 5.2 0 1 1 0 10.4A5.2 5.2 0 0 1 9 3.8M12.9 12.9l3.6 3.6',
    more: 'M4.5 9.6a.4.4 0 1 1 0 .8a.4.4 0 1 1 0-.8M10 9.6a.4.4 0 1 1 0 .8a.4.4 0 1 1 0-.8M15.5 9.6a.4.4 0 1 1 0 .8a.4.4 0 1 1 0-.8',
    moon: 'M15.8 11.8A6.4 6.4 0 0 1 8.2 4.2a6.4 6.4 0 1 0 7.6 7.6z',
    sun: 'M10 6.7a3.3 3.3 0 1 1 0 6.6a3.3 3.3 0 1 1 0-6.6M10 2.7v1.3M10 16v1.3M2.7 10H4M16 10h1.3M4.9 4.9l.9.9M14.2 14.2l.9.9M4.9 15.1l.9-.9M14.2 5.8l.9-.9',
    pen: 'M4 16l.8-3.4 8.4-8.4 2.6 2.6-8.4 8.4zM11.4 6l2.6 2.6',
    pin: 'M7 3.5h6M8 3.5v5l-2.5 3h9L12 8.5v-5M10 11.5v5',
    tag: 'M3.5 4.5a1 1 0 0 1 1-1h5l7 7-6 6-7-7zM7 7h.01',
    link: 'M8.6 11.4a2.8 2.8 0 0 0 4 0l2.4-2.4a2.8 2.8 0 0 0-4-4l-.9.9M11.4 8.6a2.8 2.8 0 0 0-4 0L5 11a2.8 2.8 0 0 0 4 4l.9-.9',
    invite: 'M8 4a2.8 2.8 0 1 1 0 5.6A2.8 2.8 0 0 1 8 4M2.8 16c.5-2.7 2.5-4 5.2-4s4.7 1.3 5.2 4M15.5 7v5M13 9.5h5',
    network: 'M3 8.2a10 10 0 0 1 14 0M5.6 11a6.3 6.3 0 0 1 8.8 0M8.2 13.7a2.6 2.6 0 0 1 3.6 0M10 16h.01',
    box: 'M3.8 4.5h12.4v3.2H3.8zM5 7.7v8h10v-8M8.3 10.7h3.4',
    history: 'M3.6 8.2A6.8 6.8 0 1 1 3.4 12M3.2 4.6v3.8H7M10 6.4V10l2.6 1.7',
    play: 'M7 4.8v10.4l8-5.2z',
    pause: 'M7.5 5.5v9M12.5 5.5v9',
    next: 'M6 5v10l7-5zM15 5v10',
    previous: 'M14 5v10L7 10zM5 5v10',
    again: 'M4.6 8A6 6 0 1 1 4 11.2M4.4 4.4V8H8',
    power: 'M10 3.5v6M6.3 5.8a5.6 5.6 0 1 0 7.4 0',
    cut: 'M2.8 10h3.4M13.8 10h3.4M8 7.8l4 4.4M12 7.8l-4 4.4',
    wait: 'M6 3.5h8M6 16.5h8M7 3.5c0 4 6 5 6 13M13 3.5c0 4-6 5-6 13',
    flask: 'M8 3.5h4M8.6 3.5V8l-3.8 6.7a1.2 1.2 0 0 0 1.1 1.8h8.2a1.2 1.2 0 0 0 1.1-1.8L11.4 8V3.5M6.6 12h6.8',
    follow: 'M2.8 10s2.6-4.8 7.2-4.8S17.2 10 17.2 10s-2.6 4.8-7.2 4.8S2.8 10 2.8 10M10 8a2 2 0 1 1 0 4a2 2 0 1 1 0-4',
  };
</script>

<svg width={size} height={size} viewBox="0 0 20 20" aria-hidden="true" focusable="false"><path d={paths[name]} /></svg>

<style>
  svg {
    display: block;
    flex: none;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
